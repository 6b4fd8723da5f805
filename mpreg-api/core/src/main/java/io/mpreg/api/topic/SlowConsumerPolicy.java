package io.mpreg.api.topic;

/**
 * The reaction to a full buffer, when a subscriber is slower than its publishers.
 *
 * @since 0.1
 */
public enum SlowConsumerPolicy {
    /** The oldest pending message is dropped. */
    DROP_OLDEST,
    /** The arriving message is dropped. */
    DROP_NEWEST,
    /** A waiting message with the same value of the coalescing header is replaced. */
    COALESCE,
    /**
     * The publisher waits for a limited time. This applies only to publishers and subscribers in
     * the node's own process; other subscribers are refused.
     */
    BLOCK,
    /** The subscription ends, and {@link Subscription#ended()} fails. */
    DISCONNECT
}
