package io.mpreg.api.cdi.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.node.ApplicationHost;
import io.mpreg.api.cdi.transaction.TransactionEnd.Outcome;
import io.mpreg.api.cdi.transaction.TransactionTrouble.State;
import io.mpreg.api.spi.RootCause;
import io.mpreg.api.spi.ThreadTransaction;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/**
 * The server's transaction service. No other class refers to JTA, and this one is loaded only where
 * a registry is bound.
 *
 * <p><b>Threads.</b> Thread-safe; each method concerns the transaction of the calling thread.
 */
final class Jta implements ThreadTransaction {

    /** The timeout of a transaction that only reads or writes rows of MPREG. */
    static final Duration BRIEF = Duration.ofMinutes(1);

    /** The longest timeout whose milliseconds fit into an int. */
    private static final int MAX_TIMEOUT_SECONDS = Integer.MAX_VALUE / 1000;

    private final TransactionSynchronizationRegistry registry;
    private final FalseCommits falseCommits;
    private final ApplicationHost host;

    Jta(Object registry, ApplicationHost host) {
        this.host = host;
        this.registry = (TransactionSynchronizationRegistry) registry;
        this.falseCommits = new FalseCommits(registry);
    }

    @Override
    public boolean inTransaction() {
        int status = registry.getTransactionStatus();
        // WildFly keeps the transaction on the thread while it calls the observers of its end.
        return status != Status.STATUS_NO_TRANSACTION
                && status != Status.STATUS_COMMITTED
                && !(status == Status.STATUS_ROLLEDBACK && isAfterCompletion());
    }

    /* A transaction that has timed out has the same status, while its method still counts on it. */
    private static boolean isAfterCompletion() {
        return StackWalker.getInstance()
                .walk(
                        frames ->
                                frames.anyMatch(
                                        frame -> frame.getMethodName().equals("afterCompletion")));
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
    <T extends TransactionEnd> T work(Object owner, Class<T> type, Supplier<T> create) {
        if (isDoomed()) {
            throw cannotJoin("is marked for rollback or has timed out", null);
        }
        try {
            Optional<T> known = findWork(owner, type);
            if (known.isPresent()) {
                return known.get();
            }
            T work = create.get();
            Guards guards = guards();
            guards.expectCompletion();
            try {
                registry.registerInterposedSynchronization(new Completion(work, guards));
            } catch (RuntimeException e) {
                guards.completed();
                throw e;
            }
            registry.putResource(owner, work);
            return work;
        } catch (IllegalStateException e) {
            throw cannotJoin("is already ending", e);
        }
    }

    /** Returns the work that an owner has in the transaction, if it has any. */
    <T> Optional<T> findWork(Object owner, Class<T> type) {
        return Optional.ofNullable(registry.getResource(owner)).map(type::cast);
    }

    /**
     * Runs a task before the commit, after those that are registered so far. Its exception rolls
     * back.
     */
    void beforeCompletion(Runnable task) {
        registry.registerInterposedSynchronization(
                new Synchronization() {
                    @Override
                    public void beforeCompletion() {
                        if (!isDoomed()) {
                            task.run();
                        }
                    }

                    @Override
                    public void afterCompletion(int status) {}
                });
    }

    /** Returns the guard of the transaction under a key. */
    Optional<TransactionGuard> guard(Object key) {
        return Optional.ofNullable((Guards) registry.getResource(Guards.class))
                .flatMap(guards -> guards.find(key));
    }

    /** Adds a guard, and returns false if the transaction has one under that key. */
    boolean addGuard(Object key, TransactionGuard guard) {
        Guards guards = guards();
        work(guards, TransactionEnd.class, () -> outcome -> {});
        return guards.add(key, guard);
    }

    private Guards guards() {
        return resource(Guards.class, Guards.class, Guards::new);
    }

    /** Returns an object that lives as long as the transaction, and creates it on first use. */
    <T> T resource(Object key, Class<T> type, Supplier<T> create) {
        return findWork(key, type)
                .orElseGet(
                        () -> {
                            T made = create.get();
                            registry.putResource(key, made);
                            return made;
                        });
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

    /** Runs MPREG's own statements in a new transaction, and commits if they return true. */
    void transact(Duration timeout, Callable<Boolean> work) throws Exception {
        transact(timeout, work, () -> true, (failure, state) -> {});
    }

    /**
     * Runs work in a new transaction.
     *
     * @param timeout replaces the server's transaction timeout
     * @param work returns whether to commit; any exception rolls back
     * @param intact asks the database whether it still has the work
     * @param failed gets a failure, and the state in which it has found the transaction
     */
    void transact(
            Duration timeout,
            Callable<Boolean> work,
            BooleanSupplier intact,
            BiConsumer<Exception, State> failed)
            throws Exception {
        UserTransaction transaction = userTransaction();
        transaction.setTransactionTimeout(
                (int) Math.min(MAX_TIMEOUT_SECONDS, timeout.toSeconds() + 1));
        try {
            transaction.begin();
        } finally {
            // The setting belongs to the thread, which returns to a pool.
            transaction.setTransactionTimeout(0);
        }
        boolean committing = false;
        try {
            if (!work.call()) {
                transaction.rollback();
            } else if (isDoomed()) {
                throw new RollbackException(TransactionTrouble.DOOMED);
            } else if (falseCommits.isAborted(falseCommits.current()) || !intact.getAsBoolean()) {
                throw new RollbackException(TransactionTrouble.UNDONE);
            } else {
                committing = true;
                commit(transaction);
            }
        } catch (Exception | Error e) {
            State state = committing ? State.COMMITTING : state();
            rollBackAfter(e);
            if (e instanceof Exception failure) {
                failed.accept(failure, state);
            }
            throw e;
        }
    }

    /* WildFly rolls back at the timeout, while Open Liberty only marks the transaction. */
    private State state() {
        if (!isDoomed()) {
            return State.ACTIVE;
        }
        return registry.getTransactionStatus() != Status.STATUS_MARKED_ROLLBACK
                        || falseCommits.isMarkedByTimeout(falseCommits.current())
                ? State.TIMED_OUT
                : State.MARKED;
    }

    /**
     * Returns whether {@link #transact} learns from PostgreSQL's driver of an aborted transaction.
     */
    boolean seesPostgresql() {
        return falseCommits.seesPostgresql(falseCommits.current());
    }

    private void commit(UserTransaction transaction) throws Exception {
        AfterFlush last = (AfterFlush) registry.getResource(AfterFlush.class);
        try {
            transaction.commit();
        } catch (RollbackException e) {
            throw last == null ? e : Objects.requireNonNullElse(last.failure, e);
        }
    }

    /**
     * Gives the transaction of {@link #transact} a last piece of work, which sees entities with
     * their generated ids and versions while they are still managed. Call it after the
     * application's code: the servers run interposed synchronizations last, and in the order of
     * their registration.
     *
     * @param work returns whether the database still has the transaction's work
     */
    void afterFlush(BooleanSupplier work) {
        // The commit of a doomed transaction reports that.
        if (!isDoomed()) {
            resource(AfterFlush.class, AfterFlush.class, this::registerAfterFlush).work.add(work);
        }
    }

    private AfterFlush registerAfterFlush() {
        AfterFlush last = new AfterFlush(guards());
        registry.registerInterposedSynchronization(last);
        return last;
    }

    @Override
    public void rollBack() throws NamingException, SystemException {
        userTransaction().rollback();
    }

    private void rollBackAfter(Throwable failure) {
        try {
            if (registry.getTransactionStatus() != Status.STATUS_NO_TRANSACTION) {
                rollBack();
            }
        } catch (NamingException | SystemException | RuntimeException second) {
            failure.addSuppressed(second);
        }
    }

    /** Runs work in a new transaction, rolls it back, and returns the work's result. */
    boolean tryOut(Callable<Boolean> work) throws Exception {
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
    private UserTransaction userTransaction() throws NamingException {
        return (UserTransaction) host.transactionService("UserTransaction");
    }

    /** The last work of a transaction. It keeps its failure, which a server would log and wrap. */
    private final class AfterFlush implements Synchronization {
        private final List<BooleanSupplier> work = new ArrayList<>(1);
        private final Guards guards;
        private @Nullable Exception failure;

        AfterFlush(Guards guards) {
            this.guards = guards;
        }

        @Override
        public void beforeCompletion() {
            if (isDoomed()) {
                return;
            }
            try {
                if (!work.stream().allMatch(BooleanSupplier::getAsBoolean)
                        || falseCommits.isAborted(falseCommits.current())) {
                    throw new RollbackException(TransactionTrouble.UNDONE);
                }
                guards.check();
            } catch (RollbackException | RuntimeException e) {
                failure = e;
                markForRollback();
            }
        }

        @Override
        public void afterCompletion(int status) {}
    }

    /** The server's callbacks for one transaction. */
    private final class Completion implements Synchronization {
        private final TransactionEnd work;
        private final Guards guards;
        private final @Nullable Object transaction = falseCommits.current();
        private volatile boolean aborted;

        Completion(TransactionEnd work, Guards guards) {
            this.guards = guards;
            this.work = work;
        }

        @Override
        public void beforeCompletion() {
            if (isDoomed()) {
                return;
            }
            aborted = falseCommits.isAborted(transaction);
            if (work instanceof JoinedWork operations) {
                if (aborted) {
                    // The sender must learn that its commit has failed.
                    throw MpregException.of(
                            ErrorCode.CONFLICT,
                            "nothing is sent: the database has aborted the transaction, because a statement failed and the application caught the error; roll back to a savepoint after such an error, or avoid it");
                }
                operations.beforeCommit();
            }
            guards.check();
        }

        @Override
        public void afterCompletion(int status) {
            try {
                end(status);
            } finally {
                guards.completed();
            }
        }

        private void end(int status) {
            if (aborted || status == Status.STATUS_ROLLEDBACK) {
                work.ended(Outcome.ROLLED_BACK);
            } else if (status == Status.STATUS_COMMITTED && !falseCommits.isDoubtful(transaction)) {
                work.ended(Outcome.COMMITTED);
            } else {
                work.ended(Outcome.UNKNOWN);
            }
        }
    }
}
