package com.ibm.websphere.ejbcontainer;

/** A stand-in for Open Liberty's class of this name. */
public class EJBStoppedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
}
