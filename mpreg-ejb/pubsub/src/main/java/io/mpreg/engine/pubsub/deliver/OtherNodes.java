package io.mpreg.engine.pubsub.deliver;

import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;

/**
 * The other nodes of a cluster, as subscriptions and groups see them.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. No method blocks.
 */
public interface OtherNodes {
    /** The header that names the other node on which an event happened. */
    String NODE_HEADER = "mpreg.node";

    /** The view of a node that is alone. */
    OtherNodes NONE = new OtherNodes() {};

    /**
     * Returns whether the messages of a topic go to other nodes. Each node publishes the same facts
     * of gossip.
     */
    static boolean travels(TopicName topic) {
        return !topic.value().startsWith(TopicName.CONTROL_PREFIX + "gossip.");
    }

    /** Reports that a subscription has begun, changed its terms or ended. */
    default void changed(Subscriber subscriber) {}

    /** Reports that a member with these terms has joined (1) or left (-1) a group. */
    default void membersChanged(SubscriberGroup group, SubscriptionTerms terms, int change) {}

    /** Returns whether a group has members on other nodes. */
    default boolean haveMembers(String group) {
        return false;
    }

    /** Passes a message to a member of a group on another node; returns false if none takes it. */
    default boolean handOver(String group, UnifiedMessage message) {
        return false;
    }
}
