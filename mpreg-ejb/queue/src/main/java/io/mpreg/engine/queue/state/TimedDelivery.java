package io.mpreg.engine.queue.state;

import org.jspecify.annotations.Nullable;

/**
 * A delivery's place in {@link AckTimeouts}. The delivery inherits it, so that being in flight
 * allocates nothing. Guarded by the queue's lock.
 */
public abstract class TimedDelivery<D extends TimedDelivery<D>> {
    long deadline;
    boolean extended;

    /** True if it is in the sorted set, and not in the list. */
    boolean sorted;

    @Nullable D before;
    @Nullable D after;

    protected TimedDelivery() {}

    /** Returns the number that tells this delivery from all others of its queue. */
    public abstract long number();

    /** Returns the monotonic time at which it times out. */
    public final long deadline() {
        return deadline;
    }

    /** Returns whether its first deadline has been replaced. */
    public final boolean isExtended() {
        return extended;
    }
}
