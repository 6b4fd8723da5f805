package io.mpreg.engine.pubsub.deliver;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The guaranteed publications that this node has given to a provider, because it knew no queue of
 * the function. The first messages that go straight to that queue wait for them. Each has an open
 * receipt, so the limits of those bound them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Detours {

    private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();

    /** Adds a publication until its provider's node has reported the outcome. */
    @SuppressWarnings("CollectionUndefinedEquality") // A report is found by its identity.
    public void add(CompletableFuture<?> report) {
        open.add(report);
        var unused = report.whenComplete((done, failure) -> open.remove(report));
    }

    /** Returns a future that completes when the present ones have their outcomes. */
    public CompletableFuture<?> settled() {
        return CompletableFuture.allOf(open.toArray(CompletableFuture<?>[]::new));
    }
}
