package io.mpreg.engine.rpc.remote;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.queue.QueueLeaders;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.registry.spi.WorkflowRecovery;
import io.mpreg.engine.rpc.durable.CallQueue;
import io.mpreg.engine.rpc.durable.CallServices;
import io.mpreg.engine.rpc.durable.QueuedCalls;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The runner of the replicated requests, which is active on the node that leads their queue. Each
 * term begins as a restart does, by reading the queue.
 *
 * <p><b>Threads.</b> Thread-safe. One review runs at a time, on a worker of the cluster.
 */
final class CallKeeper {
    private static final Duration REVIEW_INTERVAL = Duration.ofSeconds(1);

    private record Term(Object id, QueuedCalls calls, AtomicBoolean opened) {}

    private final Cluster cluster;
    private final QueueLeaders leaders;
    private final CallServices services;
    private final AtomicBoolean watching = new AtomicBoolean();
    private final AtomicBoolean reviewing = new AtomicBoolean();
    private final AtomicReference<@Nullable Term> term = new AtomicReference<>();
    private final CallQueue queue;
    private volatile String obstacle = "";
    private volatile boolean closed;
    private volatile @Nullable Registry registry;

    CallKeeper(Cluster cluster, QueueLeaders leaders, CallServices services) {
        this.cluster = cluster;
        this.leaders = leaders;
        this.services = services;
        this.queue =
                CallQueue.replicated(
                        services, this::millis, this::recoveredAt, cluster.questions()::await);
        leaders.watch(this::changed);
    }

    private void changed(String name) {
        if (name.equals(CallQueue.REPLICATED)) {
            reviewSoon(1);
            if (!watching.getAndSet(true)) {
                watch();
            }
        }
    }

    /**
     * Returns the requests, which this node serves.
     *
     * @param replicas the size in which to create missing queues; 1 for not at all
     * @throws MpregException {@link ErrorCode#UNAVAILABLE} if it does not, or not yet
     */
    QueuedCalls calls(int replicas) {
        Term now = term.get();
        if (now != null && isCurrent(now) && now.calls.isCurrent()) {
            return now.calls;
        }
        reviewSoon(replicas);
        throw MpregException.of(
                ErrorCode.UNAVAILABLE,
                "node '"
                        + cluster.self().node()
                        + "' does not serve the replicated workflows now"
                        + obstacle);
    }

    /** Returns the time of the cluster, on which nodes with different wall clocks agree. */
    long millis() {
        return cluster.clock().elapsing();
    }

    void follow(Registry notes) {
        registry = notes;
    }

    private long recoveredAt() {
        Registry notes = registry;
        return notes == null ? 0 : WorkflowRecovery.last(notes);
    }

    private boolean isCurrent(Term one) {
        return !closed && leaders.term(CallQueue.REPLICATED).equals(Optional.of(one.id));
    }

    private void watch() {
        if (!closed) {
            reviewSoon(1);
            services.host().platform().timers().upkeep(REVIEW_INTERVAL, this::watch);
        }
    }

    private void reviewSoon(int replicas) {
        if (!closed && reviewing.compareAndSet(false, true)) {
            cluster.workers()
                    .execute(
                            () -> {
                                try {
                                    review(replicas);
                                    obstacle = "";
                                } catch (MpregException e) {
                                    obstacle = ": " + e.getMessage();
                                } finally {
                                    reviewing.set(false);
                                }
                            });
        }
    }

    private void review(int replicas) {
        if (replicas > 1 && !leaders.isReplicated(CallQueue.REPLICATED)) {
            queue.create(replicas);
        }
        endPastTerm();
        Optional<Object> led = leaders.term(CallQueue.REPLICATED);
        if (led.isPresent() && term.get() == null) {
            term.set(new Term(led.get(), new QueuedCalls(queue), new AtomicBoolean()));
        }
        Term now = term.get();
        // Only a current node knows whether a released version has left a queue of results.
        if (now != null && !now.opened.get() && cluster.standing().isCurrent()) {
            now.calls.open();
            now.opened.set(true);
            endPastTerm();
            queue.applyLimit();
        }
    }

    private void endPastTerm() {
        Term past = term.get();
        if (past != null && !isCurrent(past) && term.compareAndSet(past, null)) {
            past.calls.close();
        }
    }

    void close() {
        closed = true;
        endPastTerm();
    }
}
