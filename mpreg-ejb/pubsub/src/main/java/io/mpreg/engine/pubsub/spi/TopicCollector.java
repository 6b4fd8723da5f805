package io.mpreg.engine.pubsub.spi;

import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A subscription of the node itself, whose patterns change and which collects while its listener is
 * away.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #collect} and {@link #close} block, and one of them
 * runs at a time.
 */
public interface TopicCollector {

    /** The collectors of a node. */
    interface Source {

        /** Returns a moment between this node's earlier publications and its later ones. */
        Moment now();

        /** Returns the collector that belongs to this node. */
        TopicCollector own(Listener listener);

        /**
         * Deletes the collector of a node that is gone for good; returns false if it has none. It
         * blocks.
         */
        default boolean forget(String node) {
            return false;
        }

        /** Returns the collector of the cluster, which one node at a time uses. */
        TopicCollector replicated(int replicas, Listener listener);
    }

    /**
     * A message with the time of its publication.
     *
     * @param message with a timestamp by this node's clock, or by the hybrid clock for the
     *     cluster's collector
     * @param millis by the hybrid clock of the publisher's node
     */
    record Collected(UnifiedMessage message, Moment moment, long millis) {}

    /** The receiver of the messages. It must not block. */
    interface Listener {

        /**
         * Takes a message.
         *
         * @return null if that is all; otherwise the message stays until the stage has completed,
         *     and comes again after {@link TopicCollector#close} if it fails
         */
        @Nullable CompletionStage<?> take(Collected message);

        /**
         * Reports that nothing comes, and perhaps nothing is collected, until the next {@link
         * TopicCollector#collect}.
         */
        void interrupted();
    }

    /**
     * The patterns that are collected, on every node of the cluster.
     *
     * @param announced completes when other clusters know them too; it never fails
     */
    record Coverage(List<TopicPattern> patterns, CompletableFuture<?> announced) {}

    /** Returns the patterns that earlier listeners have left, as far as this node knows. */
    List<TopicPattern> inherited();

    /**
     * Adds and removes patterns, and starts the deliveries. Other patterns stay, unless a wanted
     * one covers them.
     *
     * @param unwanted the patterns to remove; they may stay
     * @param urgent false to be refused at once, rather than wait, while this node is not current
     * @throws io.mpreg.api.MpregException if the patterns may not be in effect
     */
    Coverage collect(List<TopicPattern> wanted, Set<TopicPattern> unwanted, boolean urgent);

    /**
     * Returns a future that completes when the listener has taken what is stored by now. It never
     * fails, and stays open while that cannot be read.
     */
    CompletableFuture<?> caughtUp();

    /** Ends the deliveries. The collecting goes on. */
    void close();
}
