package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.transaction.PreparedTransaction.State;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The open transactions of a node, and the outcomes of the latest ones. While any is open, a
 * periodic sweep retries delayed commits and lists overdue transactions as undecided.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TransactionTable {
    private static final Logger LOG = System.getLogger(TransactionTable.class.getName());
    private static final Duration SWEEP = Duration.ofSeconds(1);
    private static final Duration OVERDUE = Duration.ofMinutes(5);
    private static final int MAX_DOUBLINGS = 6;
    private static final int MAX_OUTCOMES = 4_096;

    final LongAdder committed = new LongAdder();
    final LongAdder rolledBack = new LongAdder();
    private final PreparedTransaction.Services services;
    private final Platform platform;
    private final Map<Ulid, Open> open = new ConcurrentHashMap<>();

    /** Guarded by itself. */
    private final Map<Ulid, State> outcomes = RecentMap.lastAdded(MAX_OUTCOMES);

    private final AtomicBoolean sweeping = new AtomicBoolean();
    private volatile boolean closed;

    TransactionTable(PreparedTransaction.Services services, Platform platform) {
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
            if (!transaction.sender.owner().equals(sender.owner())) {
                throw MpregException.of(
                        ErrorCode.FORBIDDEN,
                        "transaction " + id + " belongs to another client; choose a new id",
                        Map.of("transaction", id.toString()));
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
        State outcome = outcome(id);
        if (outcome != null) {
            throw PreparedTransaction.conflict(id, outcome);
        }
        return new Open(
                new PreparedTransaction(id, sender, platform.clock().millis(), services),
                after(OVERDUE));
    }

    /**
     * Takes over a recovered transaction: continues its commit once the node runs, or lists it as
     * undecided.
     */
    void resume(PreparedTransaction transaction) {
        open.put(transaction.id, new Open(transaction, after(Duration.ZERO)));
        if (transaction.state() == State.PREPARED) {
            transaction.hold("the node stopped before its outcome was known");
        } else {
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
        State outcome = outcome(id);
        if (outcome != null && outcome != expected) {
            throw PreparedTransaction.conflict(id, outcome);
        }
        return outcome != null;
    }

    private @Nullable State outcome(Ulid id) {
        synchronized (outcomes) {
            return outcomes.get(id);
        }
    }

    void commit(PreparedTransaction transaction) {
        Optional<MpregException> delay = transaction.commit(platform.clock().millis());
        Open entry = open.get(transaction.id);
        if (delay.isEmpty()) {
            end(transaction, committed);
        } else if (entry != null) {
            int failures = entry.failures.getAndIncrement();
            if (failures == 0) {
                LOG.log(
                        Logger.Level.WARNING,
                        "{0}: committed transaction {1} is delayed and will be retried: {2}",
                        delay.get().code().id(),
                        transaction.id,
                        LogText.of(delay.get().getMessage()));
            }
            entry.due = after(SWEEP.multipliedBy(1L << Math.min(failures, MAX_DOUBLINGS)));
            sweepLater();
        }
    }

    void rollback(PreparedTransaction transaction) {
        transaction.rollback();
        end(transaction, rolledBack);
    }

    private void end(PreparedTransaction transaction, LongAdder counter) {
        synchronized (outcomes) {
            outcomes.put(transaction.id, transaction.state());
        }
        if (open.remove(transaction.id) != null) {
            counter.increment();
        }
    }

    Stream<PreparedTransaction> all() {
        return open.values().stream().map(entry -> entry.transaction);
    }

    /** Lists the transactions that a client has prepared as undecided. */
    void lost(Object client) {
        open.values().stream()
                .filter(entry -> entry.client == client)
                .forEach(entry -> entry.transaction.hold("its connection has ended"));
    }

    /** Returns the number of commits that wait for a retry. */
    long delayed() {
        return open.values().stream().filter(entry -> entry.failures.get() > 0).count();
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
                            .filter(
                                    entry ->
                                            !closed
                                                    && now - entry.due >= 0
                                                    && entry.transaction.undecided().isEmpty())
                            .map(entry -> entry.transaction)
                            .sorted(Comparator.comparing(one -> one.id))
                            .toList();
            for (PreparedTransaction transaction : due) {
                State state = transaction.state();
                if (state == State.PREPARED) {
                    transaction.hold(
                            "its client has reported no outcome for "
                                    + OVERDUE.toMinutes()
                                    + " minutes");
                } else if (state != State.ROLLED_BACK) {
                    commit(transaction);
                }
            }
        } finally {
            sweeping.set(false);
            if (all().anyMatch(one -> one.undecided().isEmpty())) {
                sweepLater();
            }
        }
    }
}
