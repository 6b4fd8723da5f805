package io.mpreg.engine.cache.store;

/** The reason that an entry left its region. */
public enum RemovalReason {
    /** A write replaced the entry. */
    REPLACED,
    /** The entry was removed or invalidated. */
    REMOVED,
    /** The region reached its capacity. */
    EVICTED,
    /** The node was short of memory. */
    RECLAIMED,
    /** The entry expired. */
    EXPIRED;

    boolean isEviction() {
        return this == EVICTED || this == RECLAIMED;
    }
}
