package io.mpreg.bench.migrate;

/** The business logic, which the migration leaves alone. */
public interface Invoices {
    String write(String order);
}
