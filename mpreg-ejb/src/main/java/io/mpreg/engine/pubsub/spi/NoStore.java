package io.mpreg.engine.pubsub.spi;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.concurrent.CompletableFuture;

/** The store of a node that keeps no durable names on disk. */
final class NoStore implements DurableStore {

    @Override
    public void replay(Visitor found) {
        // Nothing is stored.
    }

    @Override
    public void define(String name, SubscriptionSpec spec) {
        throw refusal();
    }

    @Override
    public Ticket append(String name, UnifiedMessage message) {
        throw refusal();
    }

    @Override
    public Ticket append(String name, UnifiedMessage message, CompletableFuture<Void> saved) {
        throw refusal();
    }

    @Override
    public void forget(String name) {
        // Nothing is stored.
    }

    @Override
    public void close() {
        // Nothing is held.
    }

    private static MpregRequestException refusal() {
        return MpregRequestException.field(
                "persistent",
                "this node keeps no durable names on disk; leave it out, or bind a queue to the"
                        + " topics");
    }
}
