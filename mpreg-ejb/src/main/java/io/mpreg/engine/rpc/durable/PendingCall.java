package io.mpreg.engine.rpc.durable;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.Delivery;
import io.mpreg.engine.rpc.run.OpenRequest;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A kept request that has no result yet, as long as the node knows of it.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class PendingCall {

    /** What to do with a delivery of the request. */
    enum Action {
        /** Run it. */
        RUN,
        /** It runs; the delivery is its latest and is settled with it. */
        ALREADY_RUNNING,
        /** It is kept twice; this one is not needed. */
        DUPLICATE,
        /** It was cancelled; the delivery is settled with its result. */
        CANCELLED
    }

    private volatile StoredCall call;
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

    /** The request; only its outline while it waits in the queue. */
    StoredCall call() {
        return call;
    }

    /** The level of each command, by its name; null if nobody has worked it out. */
    @Nullable Map<String, Integer> levels() {
        return levels;
    }

    void levels(Map<String, Integer> known) {
        levels = known;
    }

    /** Leaves the arguments to the queue, unless the request is about to run. */
    synchronized void dropArguments() {
        if (delivery == null && levels != null) {
            call = call.outline();
        }
    }

    /** Completes with the request's id when it is kept. */
    CompletableFuture<String> stored() {
        return stored;
    }

    /** Completes with the result when that is kept. */
    CompletableFuture<Payload> ended() {
        return ended;
    }

    /**
     * Takes a delivery of the request.
     *
     * @param whole the request that it brings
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
        return Action.RUN;
    }

    /** Notes what runs; true if it is to be cancelled at once. */
    synchronized boolean started(OpenRequest started) {
        execution = started;
        return cancelled;
    }

    /** The delivery that is to be settled with the result, if there is one. */
    synchronized @Nullable Delivery<Payload> delivery() {
        return delivery;
    }

    /** The delivery that is to be settled now; none if the request does not run. */
    synchronized @Nullable Delivery<Payload> release() {
        Delivery<Payload> latest = delivery;
        delivery = null;
        execution = null;
        return latest;
    }

    /** Wants it cancelled; true for the first one, if it neither runs nor is about to. */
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

    /** Why it did not end yet, for people. */
    String delayReason() {
        return delayReason;
    }

    void delayReason(String reason) {
        delayReason = reason;
    }
}
