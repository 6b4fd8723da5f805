package io.mpreg.api.cdi.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/**
 * The server's transaction service. No other class refers to JTA, and this one is loaded only where
 * a registry is bound.
 *
 * <p><b>Threads.</b> Thread-safe; each method concerns the transaction of the calling thread.
 */
final class Jta {

    /** The longest timeout whose milliseconds fit into an int. */
    private static final int MAX_TIMEOUT_SECONDS = Integer.MAX_VALUE / 1000;

    private final TransactionSynchronizationRegistry registry;

    Jta(Object registry) {
        this.registry = (TransactionSynchronizationRegistry) registry;
    }

    /** Returns whether there is a transaction that has not committed. */
    boolean inTransaction() {
        int status = registry.getTransactionStatus();
        // WildFly keeps the transaction on the thread while it calls AFTER_SUCCESS observers.
        return status != Status.STATUS_NO_TRANSACTION && status != Status.STATUS_COMMITTED;
    }

    /** Returns whether the transaction can no longer commit. */
    boolean isDoomed() {
        int status = registry.getTransactionStatus();
        return status == Status.STATUS_MARKED_ROLLBACK
                || status == Status.STATUS_ROLLING_BACK
                || status == Status.STATUS_ROLLEDBACK;
    }

    void markForRollback() {
        if (!isDoomed()) {
            registry.setRollbackOnly();
        }
    }

    /** Returns the work that an owner has in the transaction, and registers it on first use. */
    JoinedWork work(Object owner, Supplier<JoinedWork> create) {
        if (isDoomed()) {
            throw cannotJoin("is marked for rollback or has timed out", null);
        }
        try {
            if (registry.getResource(owner) instanceof JoinedWork known) {
                return known;
            }
            JoinedWork work = create.get();
            registry.registerInterposedSynchronization(new Completion(work));
            registry.putResource(owner, work);
            return work;
        } catch (IllegalStateException e) {
            throw cannotJoin("is already ending", e);
        }
    }

    private static MpregException cannotJoin(String state, @Nullable Throwable cause) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "the caller's transaction "
                        + state
                        + ", so nothing is sent; to send regardless of its outcome, use TransactionMode.IGNORE",
                Map.of(),
                cause);
    }

    /**
     * Runs work in a new transaction.
     *
     * @param timeout replaces the server's transaction timeout
     * @param work returns whether to commit; any exception rolls back
     */
    void transact(Duration timeout, Callable<Boolean> work) throws Exception {
        UserTransaction transaction = userTransaction();
        transaction.setTransactionTimeout(
                (int) Math.min(MAX_TIMEOUT_SECONDS, timeout.toSeconds() + 1));
        try {
            transaction.begin();
        } finally {
            // The setting belongs to the thread, which returns to a pool.
            transaction.setTransactionTimeout(0);
        }
        try {
            if (!work.call()) {
                transaction.rollback();
            } else if (isDoomed()) {
                throw new RollbackException(
                        "the consumer's transaction was marked for rollback or has timed out");
            } else {
                transaction.commit();
            }
        } catch (Exception | Error e) {
            try {
                if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
                    transaction.rollback();
                }
            } catch (SystemException | RuntimeException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    /** Runs work in a new transaction, rolls it back, and returns the work's result. */
    static boolean tryOut(Callable<Boolean> work) throws Exception {
        UserTransaction transaction = userTransaction();
        transaction.begin();
        try {
            return work.call();
        } finally {
            transaction.rollback();
        }
    }

    /** Returns whether a failure stems from beginning a transaction within another. */
    static boolean isNesting(Throwable failure) {
        return RootCause.chain(failure).stream().anyMatch(NotSupportedException.class::isInstance);
    }

    /** Looks it up each time, because Liberty ties it to a component. */
    @SuppressWarnings("BanJNDI") // a constant name
    private static UserTransaction userTransaction() throws NamingException {
        return InitialContext.doLookup("java:comp/UserTransaction");
    }

    /** The server's callbacks for one transaction. */
    private final class Completion implements Synchronization {
        private final JoinedWork work;

        Completion(JoinedWork work) {
            this.work = work;
        }

        @Override
        public void beforeCompletion() {
            if (!isDoomed()) {
                work.beforeCommit();
            }
        }

        @Override
        public void afterCompletion(int status) {
            work.ended(
                    switch (status) {
                        case Status.STATUS_COMMITTED -> JoinedWork.Outcome.COMMITTED;
                        case Status.STATUS_ROLLEDBACK -> JoinedWork.Outcome.ROLLED_BACK;
                        default -> JoinedWork.Outcome.UNKNOWN;
                    });
        }
    }
}
