package io.mpreg.api.cdi.transaction;

import io.mpreg.api.transaction.DeferredOperation;

/** The operations of one JTA transaction, which its end releases or drops. */
interface JoinedWork extends TransactionEnd {

    /** Adds an operation. Entity listeners do so even after {@link #beforeCommit}. */
    void add(DeferredOperation operation);

    /**
     * Takes an operation out again. If that is no longer possible, the transaction rolls back.
     * After its end, nothing happens.
     */
    void withdraw(DeferredOperation operation);

    /** Makes the operations durable. An exception rolls the transaction back. */
    void beforeCommit();
}
