package io.mpreg.api.cdi.transaction;

import io.mpreg.api.transaction.DeferredOperation;

/**
 * The operations of one JTA transaction. After a time-out, the server may end it on another thread.
 */
interface JoinedWork {

    /** The end of a transaction. */
    enum Outcome {
        COMMITTED,
        ROLLED_BACK,
        UNKNOWN
    }

    /** Adds an operation. Entity listeners do so even after {@link #beforeCommit}. */
    void add(DeferredOperation operation);

    /** Makes the operations durable. An exception rolls the transaction back. */
    void beforeCommit();

    /** Releases or drops the operations. It may use neither JDBC nor JNDI. */
    void ended(Outcome outcome);
}
