package io.mpreg.engine.time;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Allows an action at most once per interval.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class RateLimit {

    private final long nanos;
    private final Clock clock;
    private final AtomicLong due;

    public RateLimit(Duration every, Clock clock) {
        this.nanos = every.toNanos();
        this.clock = clock;
        this.due = new AtomicLong(clock.nanos());
    }

    public boolean allows() {
        long now = clock.nanos();
        long then = due.get();
        return now - then >= 0 && due.compareAndSet(then, now + nanos);
    }
}
