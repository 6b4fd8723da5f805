package io.mpreg.engine.rpc.durable;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.Delivery;
import io.mpreg.engine.rpc.run.OpenRequest;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory state of a durable request that has no result yet.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PendingCall {

    /** The action to take for a delivery of the request. */
    enum Action {
        /** Run the request. */
        RUN,
        /** The request has run; publish and store its result. */
        FINISH,
        /** The request is running; this redelivery is settled when it ends. */
        ALREADY_RUNNING,
        /** The request was stored twice; discard this copy. */
        DUPLICATE,
        /** The request was cancelled; store that result and acknowledge the delivery. */
        CANCELLED
    }

    /**
     * The end of a request that is not stored yet.
     *
     * @param value the value that has to be published first
     */
    record Finished(Payload result, Optional<Payload> value) {

        long size() {
            return (long) result.size() + value.map(Payload::size).orElse(0);
        }
    }

    private volatile StoredCall call;
    private volatile @Nullable Finished finished;
    private final AtomicReference<Runnable> endWait = new AtomicReference<>(() -> {});
    private volatile @Nullable Map<String, Integer> levels;
    private final CompletableFuture<String> stored = new CompletableFuture<>();
    private final CompletableFuture<Payload> ended = new CompletableFuture<>();
    private @Nullable Delivery<Payload> delivery;
    private @Nullable OpenRequest execution;
    private boolean cancelled;
    private int tries;
    private volatile String delayReason = "";

    PendingCall(StoredCall call) {
        this.call = call;
    }

    /** Creates the state of a request that was found in its queue. */
    static PendingCall ofStored(StoredCall call) {
        PendingCall pending = new PendingCall(call);
        pending.stored.complete(call.requestId());
        return pending;
    }

    /** Returns the request, without arguments while it waits in the queue. */
    StoredCall call() {
        return call;
    }

    /** Returns the level of each command by name; null if not yet computed. */
    @Nullable Map<String, Integer> levels() {
        return levels;
    }

    void levels(Map<String, Integer> known) {
        levels = known;
    }

    /** Frees the arguments, which the queue still has, unless the request is about to run. */
    synchronized void dropArguments() {
        if (delivery == null && levels != null) {
            call = call.outline();
        }
    }

    /** Returns a future that yields the request's id once the request is stored. */
    CompletableFuture<String> stored() {
        return stored;
    }

    /** Returns a future that yields the result once the result is stored. */
    CompletableFuture<Payload> ended() {
        return ended;
    }

    /**
     * Records a delivery and returns the action to take.
     *
     * @param whole the delivered request, including its arguments
     */
    synchronized Action delivered(Delivery<Payload> next, StoredCall whole) {
        if (delivery != null) {
            if (!delivery.messageId().equals(next.messageId())) {
                return Action.DUPLICATE;
            }
            delivery = next;
            return Action.ALREADY_RUNNING;
        }
        delivery = next;
        call = whole;
        if (cancelled) {
            return Action.CANCELLED;
        }
        tries++;
        return finished == null ? Action.RUN : Action.FINISH;
    }

    /** Records the running request; returns true if it must be cancelled at once. */
    synchronized boolean started(OpenRequest started) {
        execution = started;
        return cancelled;
    }

    /** Returns the end of the request; null until it has one. */
    @Nullable Finished finished() {
        return finished;
    }

    void finished(Finished end) {
        finished = end;
    }

    /** Counts the result among the waiting ones, until {@link #endWait}. */
    void waitIn(WaitingResults waiting) {
        endWait.getAndSet(waiting.add(Objects.requireNonNull(finished).size())).run();
    }

    void endWait() {
        endWait.getAndSet(() -> {}).run();
    }

    /** Returns the unsettled delivery, if any. */
    synchronized @Nullable Delivery<Payload> delivery() {
        return delivery;
    }

    /** Removes and returns the delivery to settle; null if the request is not running. */
    synchronized @Nullable Delivery<Payload> release() {
        Delivery<Payload> latest = delivery;
        delivery = null;
        execution = null;
        return latest;
    }

    /**
     * Cancels the request. Returns true if the caller must store the cancelled result: this is the
     * first cancellation, and no delivery is in flight.
     */
    boolean cancel(String reason) {
        OpenRequest running;
        synchronized (this) {
            boolean first = !cancelled;
            cancelled = true;
            running = execution;
            if (running == null) {
                return first && delivery == null;
            }
        }
        running.cancel(reason);
        return false;
    }

    synchronized int tries() {
        return tries;
    }

    /** Returns the reason why the request was last postponed, for error messages. */
    String delayReason() {
        return delayReason;
    }

    void delayReason(String reason) {
        delayReason = reason;
    }
}
