package io.mpreg.api.queue;

/**
 * The strategy that selects among the queues bound to a topic.
 *
 * @since 0.1
 */
public enum SendStrategy {
    /** All queues, with one copy each. */
    FANOUT_ALL,
    /** The next queue in rotation. */
    ROUND_ROBIN,
    /** One of the queues with the highest priority, chosen by weight. */
    PRIORITY_WEIGHTED,
    /** The least loaded queue. */
    LOAD_BALANCED,
    /** A random queue, chosen by weight. */
    RANDOM_SELECTION
}
