package io.mpreg.engine.queue.spi.client;

import io.mpreg.engine.queue.spi.QueueSubscription;
import java.util.function.Supplier;

/**
 * The cluster's knowledge of whether the receiver of a subscription queue, or a consumer group,
 * will return. The defaults are those of queues without a registry.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #subscribed}, {@link #expires} and {@link #inherit}
 * block.
 */
public interface NameStanding {

    /** Returns whether an application declares a name, so that no default time removes it. */
    default boolean isDeclared(QueueSubscription name) {
        return false;
    }

    /**
     * Returns the owner whose name an application takes over, by the first choice that was stored.
     */
    default String inherit(String heir, String name, Supplier<String> choice) {
        return choice.get();
    }

    /** Returns whether nobody is expected to read a queue again. */
    default boolean isOrphan(String queue) {
        return false;
    }

    /** Returns whether a group was given up, and has no regular consumer. */
    default boolean isOrphan(String queue, String group) {
        return false;
    }

    /** Returns whether a group's new consumer follows a gap. An expiry is reported once. */
    default boolean takeGap(String queue, String group) {
        return false;
    }

    /** Counts a guaranteed message that a full queue has missed. */
    default void missed(String queue) {}

    /** Notes that an unused queue is about to be deleted, and returns whether that is stored. */
    default boolean expires(QueueSubscription name) {
        return true;
    }

    /**
     * Returns whether a queue continues one that has expired, and forgets that.
     *
     * @param created whether its subscriber has just created it
     */
    default boolean takeExpiry(QueueSubscription name, boolean created) {
        return false;
    }

    /**
     * Notes a queue's new subscriber, and returns whether the queue has missed messages since the
     * last one.
     *
     * @param yields whether the queue becomes an orphan after a day without a subscriber
     */
    default boolean subscribed(String queue, boolean yields) {
        return false;
    }
}
