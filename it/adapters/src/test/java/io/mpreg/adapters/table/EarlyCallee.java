package io.mpreg.adapters.table;

import jakarta.ejb.Stateless;

/** The EJB of {@link EarlyCaller}. */
@Stateless
public class EarlyCallee {
    public void call() {}
}
