package io.mpreg.engine.cache.spi;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Priority;

/** The classes of cache messages, most urgent first. */
public enum CacheMessageClass {
    /** Invalidations. */
    INVALIDATION(Priority.CRITICAL, Guarantee.BROADCAST),
    /** Writes and state transfer: replication, repair, warm-up and checks. */
    COORDINATION(Priority.HIGH, Guarantee.BROADCAST),
    /** Progress digests. */
    GOSSIP(Priority.NORMAL, Guarantee.FIRE_AND_FORGET),
    /** Messages to other clusters. */
    FEDERATION(Priority.LOW, Guarantee.FIRE_AND_FORGET),
    /** Events and metrics. */
    MONITORING(Priority.BULK, Guarantee.FIRE_AND_FORGET);

    private final Priority priority;
    private final Guarantee guarantee;

    CacheMessageClass(Priority priority, Guarantee guarantee) {
        this.priority = priority;
        this.guarantee = guarantee;
    }

    public Priority priority() {
        return priority;
    }

    public Guarantee guarantee() {
        return guarantee;
    }
}
