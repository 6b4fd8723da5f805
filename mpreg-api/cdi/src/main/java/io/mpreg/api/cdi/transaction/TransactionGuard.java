package io.mpreg.api.cdi.transaction;

/** A condition that a transaction needs until it has ended, such as a lock. */
public interface TransactionGuard {

    /** Throws if the transaction must not commit. */
    void check();

    /** Ends the guard, after the transaction's messages and invalidations have been passed on. */
    void release();
}
