package io.mpreg.engine.registry.member;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The requests that wait for this node to become current, oldest first. Beyond the limit a new one
 * is refused.
 *
 * <p><b>Threads.</b> Thread-safe. No request is completed under the lock.
 */
final class WaitingRequests {
    static final int LIMIT = 100_000;

    private static final long RETRY_AFTER_MS = 1_000;

    private final Executor completions;

    // Guarded by this.
    private final ArrayDeque<Held> held = new ArrayDeque<>();
    private long refused;

    private record Held(long deadline, CompletableFuture<Void> current) {}

    WaitingRequests(Executor completions) {
        this.completions = completions;
    }

    synchronized CompletableFuture<Void> hold(long deadline) {
        if (held.size() >= LIMIT) {
            refused++;
            return CompletableFuture.failedFuture(
                    MpregLimitException.refusal(
                            "too many requests wait for this node to become current; wait for their answers before sending more",
                            LIMIT,
                            RETRY_AFTER_MS));
        }
        held.add(new Held(deadline, new CompletableFuture<>()));
        return held.getLast().current;
    }

    /** Lets all requests go on. */
    void release() {
        take(Long.MAX_VALUE).forEach(one -> completions.execute(() -> one.complete(null)));
    }

    /** Refuses the requests whose deadline has come. */
    void expire(long now, Supplier<MpregException> refusal) {
        List<CompletableFuture<Void>> due = take(now);
        synchronized (this) {
            refused += due.size();
        }
        for (CompletableFuture<Void> one : due) {
            MpregException why = refusal.get();
            completions.execute(() -> one.completeExceptionally(why));
        }
    }

    /** Fails all requests on the calling thread, because the node stops. */
    void abort(Supplier<MpregException> failure) {
        take(Long.MAX_VALUE).forEach(one -> one.completeExceptionally(failure.get()));
    }

    /** Returns the number of requests that have waited in vain, or have found no room. */
    synchronized long refused() {
        return refused;
    }

    private synchronized List<CompletableFuture<Void>> take(long until) {
        List<CompletableFuture<Void>> taken = new ArrayList<>();
        while (!held.isEmpty() && held.element().deadline <= until) {
            taken.add(held.remove().current);
        }
        return taken;
    }
}
