package io.mpreg.it.probe.carried;

/** The invoices of the request's tenant, which are kept both by column and by schema. */
public interface Invoices {

    /** Persists one in each way, and leaves the flush to the commit. */
    void add(String text);

    /** Returns the numbers that the tenant sees, by column and by schema. */
    String count();
}
