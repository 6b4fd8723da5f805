package io.mpreg.api;

/**
 * The delivery guarantee of a message.
 *
 * @since 0.1
 */
public enum Guarantee {
    /** Delivery to the current receivers only; the message may be lost. */
    FIRE_AND_FORGET,
    /** Redelivery until one receiver acknowledges. */
    AT_LEAST_ONCE,
    /**
     * Delivery to all receivers that are registered when the message is due; complete when all have
     * acknowledged.
     */
    BROADCAST,
    /**
     * Delivery to all registered receivers; complete when a given number of distinct receivers have
     * acknowledged.
     */
    QUORUM,
    /**
     * At-least-once delivery without duplicate sends: the node drops a repeated send within its
     * deduplication window. A receiver that fails before it acknowledges gets the message again.
     */
    EXACTLY_ONCE
}
