package io.mpreg.engine.transaction;

import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.engine.queue.DeferredSends;
import java.lang.System.Logger;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/**
 * The committed transactions with {@linkplain EarlyOperations early operations}, which wait in
 * order until this node has joined its cluster. The memory for transactions bounds them.
 *
 * <p><b>Threads.</b> Thread-safe. Its lock is taken before the monitor of a transaction.
 */
final class EarlyCommits {
    private static final Logger LOG = System.getLogger(EarlyCommits.class.getName());

    private final DeferredSends queues;
    private final NavigableSet<PreparedTransaction> waiting =
            new ConcurrentSkipListSet<>(PreparedTransaction.OLDEST_FIRST);
    private final ReentrantLock forwarding = new ReentrantLock();
    private final AtomicBoolean announced = new AtomicBoolean();
    private final AtomicInteger holds = new AtomicInteger();

    EarlyCommits(DeferredSends queues) {
        this.queues = queues;
    }

    /** Returns whether a marked operation has to wait, for the cluster or for earlier ones. */
    boolean isJoining() {
        return !mayForward() || !waiting.isEmpty();
    }

    /** Returns whether a marked operation has to wait, also if only its receivers are unknown. */
    boolean delays(DeferredOperation marked) {
        return isJoining() || (!(marked instanceof DeferredOperation.Send) && lacksBindings());
    }

    boolean lacksBindings() {
        return queues.lacksBindings();
    }

    private boolean mayForward() {
        return queues.hasJoined() && holds.get() == 0;
    }

    boolean hasJoined() {
        return queues.hasJoined();
    }

    /** Lets the transactions wait until the result is run, even if the node has joined. */
    Runnable hold() {
        holds.incrementAndGet();
        return holds::decrementAndGet;
    }

    void add(PreparedTransaction committed) {
        waiting.add(committed);
        if (!announced.getAndSet(true)) {
            LOG.log(
                    Logger.Level.INFO,
                    "messages of starting applications wait on this node's disk until it has joined its cluster");
        }
    }

    boolean contains(PreparedTransaction transaction) {
        return waiting.contains(transaction);
    }

    /**
     * Delivers the transactions in order, up to the first that cannot go on.
     *
     * @param delivery returns false if the transaction has to wait
     * @param waits false to leave the work to a thread that is at it
     */
    void forward(Predicate<PreparedTransaction> delivery, boolean waits) {
        if (waiting.isEmpty() || !mayForward() || (!waits && forwarding.isLocked())) {
            return;
        }
        forwarding.lock();
        try {
            while (!waiting.isEmpty()) {
                PreparedTransaction oldest = waiting.first();
                if (!delivery.test(oldest)) {
                    return;
                }
                waiting.remove(oldest);
            }
        } finally {
            forwarding.unlock();
        }
    }
}
