package io.mpreg.test;

import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.concurrent.CompletableFuture;

/**
 * A store that accepts durable subscriptions and saves nothing, so their messages stay on the heap.
 */
public final class UnsavedDurables implements DurableStore {
    @Override
    public void replay(Visitor found) {}

    @Override
    public void define(String name, SubscriptionSpec spec) {}

    @Override
    public Ticket append(String name, UnifiedMessage message) {
        return () -> {};
    }

    @Override
    public Ticket append(String name, UnifiedMessage message, CompletableFuture<Void> saved) {
        saved.complete(null);
        return append(name, message);
    }

    @Override
    public void forget(String name) {}

    @Override
    public void close() {}
}
