package io.mpreg.api.federation;

/**
 * The kinds of traffic between clusters. Each has its own names, which patterns match.
 *
 * @since 0.2
 */
public enum FederationKind {
    /** Publications, by topic. */
    PUBSUB,
    /** Calls, by function. */
    RPC,
    /** Sends, by queue or by the topic of {@code sendVia}. */
    QUEUE,
    /** Changes of cache entries, by region. */
    CACHE
}
