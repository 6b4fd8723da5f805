package io.mpreg.api.cdi.client;

import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.cdi.transaction.CacheWork;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The transactions as one injection point sees them.
 *
 * @param transactions the application's transactions
 * @param mode the mode of the injection point; null for the application's
 */
record Joining(ApplicationTransactions transactions, @Nullable TransactionMode mode) {

    /** Returns whether an operation with this option waits for a commit. */
    boolean joins(Optional<TransactionMode> option) {
        return transactions.joins(option.orElse(mode));
    }

    /**
     * Works like {@link #joins(Optional)}, and checks the payload or request of an operation that
     * does not wait.
     */
    boolean joins(Optional<TransactionMode> option, @Nullable Object content) {
        boolean joins = joins(option);
        if (!joins) {
            transactions.requireIds(content);
        }
        return joins;
    }

    Optional<CacheWork> cacheWork() {
        return transactions.cacheWork(mode);
    }

    <T extends DeferredOperation> T defer(
            @Nullable Object content, Function<DeferredOperations, T> create) {
        return transactions.defer(content, create);
    }

    /**
     * Stores an operation on the disk of a node that has not joined; empty if it cannot go that
     * way.
     */
    <T extends DeferredOperation> Optional<T> early(Function<DeferredOperations, T> create) {
        return transactions.storeEarly(create);
    }

    /**
     * Runs an asynchronous operation, but in its blocking form while it or earlier ones may have to
     * wait for the join.
     */
    <T> CompletionStage<T> async(
            String target, Supplier<T> blocking, Supplier<CompletionStage<T>> operation) {
        if (!transactions.isBeforeJoin(target)) {
            return operation.get();
        }
        try {
            return CompletableFuture.completedFuture(blocking.get());
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Runs an asynchronous operation on the calling thread, which has the transaction. A failure
     * marks it for rollback, because the caller may never look at the stage.
     */
    <T> CompletionStage<T> completed(Supplier<T> operation) {
        try {
            return CompletableFuture.completedFuture(operation.get());
        } catch (MpregException e) {
            transactions.markForRollback();
            return CompletableFuture.failedFuture(e);
        }
    }
}
