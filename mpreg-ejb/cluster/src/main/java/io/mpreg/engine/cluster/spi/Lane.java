package io.mpreg.engine.cluster.spi;

/**
 * A class of traffic. Each has its own bounded queue per member, and keeps its own order. The
 * ordinal is part of the protocol.
 */
public enum Lane {
    /** The catalog and gossip. It goes before all others, which take turns. */
    CONTROL,
    /** Cache invalidations. */
    INVALIDATION,
    /** Calls and their results. */
    CALLS,
    /** Publications. */
    MESSAGES,
    /** Large transfers. */
    BULK,
    /** The logs of replicas. */
    REPLICATION
}
