package io.mpreg.bench.server;

/** The applications that a test server can run. */
public enum Application {
    /** MPREG itself. */
    MPREG,
    /** The earthquake desk. */
    SAMPLE,
    /** The order desk. */
    ORDERS
}
