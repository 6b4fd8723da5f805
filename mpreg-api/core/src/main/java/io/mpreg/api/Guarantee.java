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
     * Delivery to all receivers registered at the time of sending; complete when all have
     * acknowledged.
     */
    BROADCAST,
    /**
     * Delivery to all registered receivers; complete when a given number of distinct receivers have
     * acknowledged.
     */
    QUORUM,
    /**
     * At-least-once delivery with deduplication on the receiving side: a message that was
     * acknowledged before is dropped.
     */
    EXACTLY_ONCE
}
