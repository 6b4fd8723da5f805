package io.mpreg.api.cdi.transaction;

import io.mpreg.api.transaction.DeferredOperation;
import java.util.function.BooleanSupplier;

/** The operations of one JTA transaction, which its end releases or drops. */
interface JoinedWork extends TransactionEnd {

    /** Adds an operation. Entity listeners do so even after {@link #beforeCommit}. */
    void add(DeferredOperation operation);

    /**
     * Adds an operation, and returns the action that takes it out again. That action returns false
     * after the transaction's end. If it throws, it has marked the transaction for rollback.
     */
    BooleanSupplier addWithdrawable(DeferredOperation operation);

    /**
     * Adds an operation, and returns the action that takes it out again if that is still possible,
     * and tells whether it was.
     */
    BooleanSupplier addMovable(DeferredOperation operation);

    /** Makes the operations durable. An exception rolls the transaction back. */
    void beforeCommit();
}
