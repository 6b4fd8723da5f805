package io.mpreg.engine.cache.store;

/** Why an entry left its region. */
public enum RemovalReason {
    /** Another one took its place. */
    REPLACED,
    /** It was removed or invalidated. */
    REMOVED,
    /** It had to make room within the limits of its region. */
    EVICTED,
    /** It had to make room because the node is short of memory. */
    RECLAIMED,
    /** Its time was over. */
    EXPIRED;

    /** Whether it had to make room. */
    boolean isEviction() {
        return this == EVICTED || this == RECLAIMED;
    }
}
