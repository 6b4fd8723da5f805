package io.mpreg.engine.pubsub.deliver;

import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;

/**
 * The other nodes of a cluster, as subscriptions and groups see them.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. No method blocks.
 */
public interface OtherNodes {
    /** The view of a node that is alone. */
    OtherNodes NONE = new OtherNodes() {};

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
