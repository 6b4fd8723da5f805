package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.spi.Backoff;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.transaction.PreparedTransaction.State;
import io.mpreg.wire.transaction.BranchForms;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The open transactions of a node, and the outcomes of the latest ones. While any is open, a
 * periodic sweep retries delayed commits and settlements, and reports overdue transactions.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TransactionTable {
    private static final Duration SWEEP = Duration.ofSeconds(1);
    private static final Duration OVERDUE = Duration.ofMinutes(5);
    private static final Backoff RETRIES = new Backoff(1_000, 64_000);

    /** A held message blocks its ordering key, and asking its queue again costs no write. */
    private static final Backoff SETTLING = new Backoff(1_000, 4_000);

    private static final int MAX_OUTCOMES = 4_096;

    final LongAdder committed = new LongAdder();
    final LongAdder rolledBack = new LongAdder();
    private final TransactionServices services;
    private final Platform platform;
    private final Map<Ulid, Open> open = new ConcurrentHashMap<>();

    /** Guarded by itself. */
    private final Map<Ulid, State> outcomes = RecentMap.lastAdded(MAX_OUTCOMES);

    /** The ids that this node has reported as unknown, and for which a late request may come. */
    private final Set<Ulid> fenced =
            Collections.synchronizedSet(RecentMap.setOfLastAdded(MAX_OUTCOMES));

    private final AtomicBoolean sweeping = new AtomicBoolean();
    private final AtomicBoolean unclaimed = new AtomicBoolean();
    private volatile boolean closed;

    TransactionTable(TransactionServices services, Platform platform) {
        this.services = services;
        this.platform = platform;
    }

    /** A transaction with its client and its schedule. */
    private static final class Open {
        final PreparedTransaction transaction;
        final AtomicInteger failures = new AtomicInteger();
        volatile @Nullable Object client;

        /** The monotonic time at which the sweep attends to it. */
        volatile long due;

        Open(PreparedTransaction transaction, long due) {
            this.transaction = transaction;
            this.due = due;
        }
    }

    void prepare(
            Ulid id, Caller sender, Object client, List<? extends DeferredOperation> operations) {
        while (true) {
            Open entry = open.computeIfAbsent(id, any -> begin(id, sender));
            PreparedTransaction transaction = entry.transaction;
            if (!sender.isOwner(transaction.sender.owner())) {
                throw TransactionMessages.foreign(id);
            }
            synchronized (transaction) {
                if (open.get(id) != entry) {
                    continue;
                }
                try {
                    transaction.prepare(operations);
                } finally {
                    if (transaction.isEmpty()) {
                        open.remove(id);
                    }
                }
                entry.client = client;
                entry.due = after(OVERDUE);
            }
            sweepLater();
            return;
        }
    }

    private Open begin(Ulid id, Caller sender) {
        Optional<State> outcome = outcome(id);
        if (outcome.isPresent()) {
            throw TransactionMessages.conflict(id, outcome.get());
        }
        return new Open(
                new PreparedTransaction(id, sender, platform.clock().millis(), services),
                after(OVERDUE));
    }

    /**
     * Adds a transaction, unless its id is open or has ended. Returns whether it has.
     *
     * @throws MpregException if the id is fenced
     */
    boolean add(PreparedTransaction transaction) {
        Open entry =
                open.computeIfAbsent(
                        transaction.id,
                        id -> {
                            if (outcome(id).isPresent()) {
                                return null;
                            }
                            if (fenced.contains(id)) {
                                throw TransactionMessages.fenced(id);
                            }
                            return new Open(transaction, after(OVERDUE));
                        });
        sweepLater();
        return entry != null && entry.transaction == transaction;
    }

    /** Keeps {@link #add} from taking an id that is not open. */
    void fence(Ulid id) {
        open.computeIfAbsent(
                id,
                absent -> {
                    fenced.add(absent);
                    return null;
                });
    }

    void unfence(Ulid id) {
        fenced.remove(id);
    }

    /** Takes over a recovered transaction, which goes on once the node runs, or waits. */
    void resume(PreparedTransaction transaction) {
        open.put(transaction.id, new Open(transaction, after(Duration.ZERO)));
        transaction.recovered();
        if (transaction.isEarly()) {
            services.early().add(transaction);
        }
        if (!transaction.isIdle()) {
            sweepLater();
        }
    }

    Optional<PreparedTransaction> find(Ulid id) {
        return Optional.ofNullable(open.get(id)).map(entry -> entry.transaction);
    }

    /**
     * Returns whether a transaction has recently ended with an outcome, and throws if it had the
     * other one.
     */
    boolean hasEnded(Ulid id, State expected) {
        Optional<State> outcome = outcome(id);
        if (outcome.isPresent() && outcome.get() != expected) {
            throw TransactionMessages.conflict(id, outcome.get());
        }
        return outcome.isPresent();
    }

    /** Returns the outcome of a transaction that has ended. It is there before the entry goes. */
    Optional<State> outcome(Ulid id) {
        if (services.executed().contains(id)) {
            return Optional.of(State.COMMITTED);
        }
        synchronized (outcomes) {
            return Optional.ofNullable(outcomes.get(id));
        }
    }

    void commit(PreparedTransaction transaction) {
        Optional<MpregException> delay;
        try {
            delay = transaction.commit(platform.clock().millis());
        } catch (RuntimeException e) {
            if (transaction.isCommitting()) {
                retryLater(transaction, ErrorCodec.typed(e), RETRIES);
            } else if (transaction.state() == State.PREPARING) {
                // This atomic commit keeps no separate record of its sends, and the store has
                // refused the write of its messages. No stored record exists from which to retry,
                // so roll it back and tell the client.
                rollback(transaction);
                throw BranchForms.rolledBack(ErrorCodec.typed(e));
            }
            throw e;
        }
        synchronized (transaction) {
            if (transaction.isEarly()) {
                services.early().add(transaction);
            }
        }
        conclude(transaction);
        boolean waits = transaction.deposit.needsClaim();
        unclaimed.compareAndSet(false, waits);
        delay.ifPresent(reason -> retryLater(transaction, reason, waits ? SETTLING : RETRIES));
    }

    /**
     * Goes on with the commits that have waited for the registry, so that new work does not
     * overtake them.
     */
    void resumeUnclaimed() {
        if (unclaimed.get() && services.deposits().orElseThrow().hasLeader()) {
            all().filter(one -> one.state() == State.DECIDED && one.deposit.needsClaim())
                    .sorted(PreparedTransaction.OLDEST_FIRST)
                    .forEach(this::attend);
            unclaimed.set(
                    all().anyMatch(
                                    one ->
                                            one.state() == State.DECIDED
                                                    && one.deposit.needsClaim()));
        }
    }

    /** Returns whether early operations have to wait; first delivers those that need not. */
    boolean isJoining() {
        services.early().assist(this::deliverEarly);
        return services.early().isJoining();
    }

    EarlyCommits early() {
        return services.early();
    }

    private boolean deliverEarly(PreparedTransaction transaction) {
        synchronized (transaction) {
            if (transaction.heldBack().isPresent()) {
                // The transaction comes from an outdated copy of the data folder and may already
                // have had its effect, so it must not run until an operator allows it. Take it off
                // the waiting list, so that later ones can pass. The periodic sweep resumes it
                // then.
                return true;
            }
            if (closed || !transaction.route()) {
                return false;
            }
            attend(transaction);
            return transaction.state() != State.DECIDED;
        }
    }

    void rollback(PreparedTransaction transaction) {
        try {
            transaction.rollback();
        } catch (MpregException e) {
            if (transaction.state() == State.PREPARING) {
                retryLater(transaction, e, RETRIES);
            }
            throw e;
        }
        conclude(transaction);
    }

    /** Settles the deliveries of a transaction whose decision is durable, and then ends it. */
    void conclude(PreparedTransaction transaction) {
        if (transaction.deposit.needsClaim()) {
            attendIn(transaction, SWEEP);
            return;
        }
        if (transaction.deliveries.isSettled()) {
            end(transaction);
            return;
        }
        attendIn(transaction, SWEEP);
        boolean atOnce =
                transaction.deliveries.settle(
                        transaction.state().isCommitted()
                                ? HoldOutcome.COMMIT
                                : HoldOutcome.ROLLBACK,
                        () -> endOnWorker(transaction),
                        reason -> retryLater(transaction, reason, SETTLING));
        if (atOnce) {
            end(transaction);
        }
    }

    private void endOnWorker(PreparedTransaction transaction) {
        try {
            platform.workers().execute(() -> end(transaction));
        } catch (RejectedExecutionException e) {
            attendIn(transaction, SWEEP);
        }
    }

    private void end(PreparedTransaction transaction) {
        if (transaction.deposit.isOpen() && !closed) {
            attendIn(transaction, SWEEP);
            transaction.release(() -> endOnWorker(transaction));
            return;
        }
        if ((closed && transaction.head.isPresent()) || !transaction.finish()) {
            return;
        }
        synchronized (outcomes) {
            outcomes.put(transaction.id, transaction.state());
        }
        Open entry = open.get(transaction.id);
        if (entry != null
                && entry.transaction == transaction
                && open.remove(transaction.id, entry)) {
            (transaction.state().isCommitted() ? committed : rolledBack).increment();
        }
    }

    private void retryLater(
            PreparedTransaction transaction, MpregException reason, Backoff backoff) {
        Open entry = open.get(transaction.id);
        if (entry != null && !closed) {
            int failures = entry.failures.getAndIncrement();
            if (failures == 0) {
                TransactionMessages.delayed(transaction.id, transaction.state(), reason);
            }
            attendIn(transaction, backoff.pause(failures));
        }
    }

    private void attendIn(PreparedTransaction transaction, Duration time) {
        Open entry = open.get(transaction.id);
        if (entry != null) {
            entry.due = after(time);
            sweepLater();
        }
    }

    Stream<PreparedTransaction> all() {
        return open.values().stream().map(entry -> entry.transaction);
    }

    /** Lists the transactions that a client has prepared as undecided. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    void lost(Object client) {
        open.values().stream()
                .filter(entry -> entry.client == client)
                .forEach(entry -> entry.transaction.await("its connection has ended"));
    }

    /** Returns the number of transactions that wait for a retry. */
    long delayed() {
        return open.values().stream()
                .filter(
                        entry ->
                                (entry.failures.get() > 0 && !entry.transaction.isIdle())
                                        || services.early().contains(entry.transaction))
                .count();
    }

    void close() {
        closed = true;
    }

    void checkOpen() {
        if (closed) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
        }
    }

    private long after(Duration time) {
        return platform.clock().nanos() + time.toNanos();
    }

    private void sweepLater() {
        if (!closed && !sweeping.get() && sweeping.compareAndSet(false, true)) {
            platform.timers().schedule(SWEEP, this::startSweep);
        }
    }

    private void startSweep() {
        try {
            if (services.early().isJoining()) {
                // Retry the commits that wait for this node to join its cluster in a task of their
                // own. One that declares a queue can block on the cluster, and must not delay the
                // sweep, which retries all other transactions.
                platform.workers().execute(() -> services.early().retry(this::deliverEarly));
            }
            platform.workers().execute(this::sweep);
        } catch (RejectedExecutionException e) {
            sweeping.set(false);
            sweepLater();
        }
    }

    private void sweep() {
        try {
            long now = platform.clock().nanos();
            List<PreparedTransaction> due =
                    open.values().stream()
                            .filter(entry -> now - entry.due >= 0 && !entry.transaction.isIdle())
                            .map(entry -> entry.transaction)
                            .filter(
                                    transaction ->
                                            !services.early().contains(transaction)
                                                    && transaction.heldBack().isEmpty())
                            .sorted(PreparedTransaction.OLDEST_FIRST)
                            .toList();
            for (PreparedTransaction transaction : due) {
                if (!closed) {
                    attend(transaction);
                }
            }
        } finally {
            sweeping.set(false);
            if (all().anyMatch(one -> !one.isIdle())) {
                sweepLater();
            }
        }
    }

    private void attend(PreparedTransaction transaction) {
        synchronized (transaction) {
            try {
                if (transaction.isCommitting()) {
                    commit(transaction);
                } else if (transaction.state() == State.PREPARED) {
                    transaction.await(
                            "its client has reported no outcome for "
                                    + OVERDUE.toMinutes()
                                    + " minutes");
                } else {
                    rollback(transaction);
                }
            } catch (MpregException retried) {
                // The transaction stays in the table, so a later sweep tries it again. Its failure
                // must not keep this sweep from the other transactions.
            }
        }
    }
}
