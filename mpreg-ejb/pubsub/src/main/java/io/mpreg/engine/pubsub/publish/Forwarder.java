package io.mpreg.engine.pubsub.publish;

import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The publisher's port to the other nodes of a cluster.
 *
 * <p><b>Threads.</b> Needs the sequencer lock, except for waiting.
 */
public interface Forwarder {
    /**
     * Chooses the receivers of a publication on all nodes.
     *
     * @param blocking whether the publisher waits for subscribers with the policy BLOCK
     * @throws io.mpreg.api.MpregLimitException if too many messages wait for one of the nodes
     */
    Distribution plan(UnifiedMessage message, boolean blocking);

    /**
     * Removes and returns the future that the current publisher should wait for; null if none. It
     * never fails.
     */
    @Nullable CompletableFuture<Void> takePause();

    /** Waits until a future that depends on other nodes is done. */
    void await(CompletableFuture<?> future);

    /** The way of one message to its receivers. */
    interface Distribution {
        /** Hands the message over; returns the number of subscriptions and nodes that matched. */
        int deliver();

        /** Returns the targets of its route. */
        List<Target> targets();

        /** Sends a duplicate to the other nodes, which may lack the original. */
        void repeat();
    }
}
