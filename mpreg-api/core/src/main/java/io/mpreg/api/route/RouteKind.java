package io.mpreg.api.route;

/**
 * The kind of a message that is routed. It decides which receivers the message can reach.
 *
 * @since 0.2
 */
public enum RouteKind {
    /** Calls of functions, by the function's name as a topic. */
    RPC,
    /** Publications. */
    PUBSUB,
    /** Messages to the queues that are bound to a topic. */
    QUEUE,
    /** Events of the cache. */
    CACHE,
    /** Messages between clusters. */
    FEDERATION,
    /** Events of the node, below {@code mpreg.}. */
    CONTROL,
    /** Messages for the receivers of all systems. */
    DATA
}
