package org.eclipse.microprofile.faulttolerance.exceptions;

/** A stand-in for the exception of Fault Tolerance, which MPREG knows by its name. */
public class BulkheadException extends RuntimeException {
    private static final long serialVersionUID = 1L;
}
