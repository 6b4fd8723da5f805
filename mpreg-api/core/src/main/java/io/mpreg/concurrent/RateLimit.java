package io.mpreg.concurrent;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Allows an action at most once per interval.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class RateLimit {

    private final long nanos;
    private final LongSupplier clock;
    private final AtomicLong due;

    /** Creates a limit on a monotonic clock in nanoseconds. The first action is allowed. */
    public RateLimit(Duration every, LongSupplier clock) {
        this.nanos = every.toNanos();
        this.clock = clock;
        this.due = new AtomicLong(clock.getAsLong());
    }

    public boolean allows() {
        long now = clock.getAsLong();
        long then = due.get();
        return now - then >= 0 && due.compareAndSet(then, now + nanos);
    }
}
