package io.mpreg.api.cdi.transaction;

import io.mpreg.api.Payload;
import io.mpreg.api.transaction.DeferredOperation;
import java.util.Optional;

/** The operations of one JTA transaction, which its end releases or drops. */
interface JoinedWork extends TransactionEnd {

    /** Adds an operation. Entity listeners do so even after {@link #beforeCommit}. */
    void add(DeferredOperation operation);

    /**
     * Adds an operation that may still change.
     *
     * @param unfinished whether {@link Entry#finish} will follow
     */
    Entry addChangeable(DeferredOperation operation, boolean unfinished);

    /** Returns false if {@link #addChangeable} may fail for the database's driver. */
    boolean allowsChanges();

    /** An operation within the work. */
    interface Entry {
        /** Returns false once the node has the operation. */
        boolean isWithdrawable();

        /**
         * Takes the operation out again, and returns false after the transaction's end. If it
         * throws, it has marked the transaction for rollback.
         */
        boolean withdraw();

        /**
         * Gives the operation its final payload, if that differs. Returns false if the node has it
         * already.
         */
        boolean finish(Optional<Payload> payload);
    }

    /** Makes the operations durable. An exception rolls the transaction back. */
    void beforeCommit();
}
