package io.mpreg.engine.pubsub.spi;

import io.mpreg.api.topic.Subscription;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A subscription as seen from inside the node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public interface LocalSubscription extends Subscription {

    /** Returns whether its listener gets no more messages. */
    boolean isOver();

    /** Returns whether its patterns and its filter match a message. */
    boolean covers(UnifiedMessage message);

    /**
     * Returns a future that completes when the other nodes serve the subscription and its replay is
     * known; empty outside a cluster. Subscribing with a {@link BatchedListener} does not wait for
     * it.
     */
    default Optional<CompletableFuture<Void>> pending() {
        return Optional.empty();
    }
}
