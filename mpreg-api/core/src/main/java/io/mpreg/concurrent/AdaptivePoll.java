package io.mpreg.concurrent;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A short wait without sleeping. Waking a sleeping thread, and the idle processor under it, takes
 * longer than a round trip within a machine. The thread yields between two looks, so others run.
 *
 * <p>One thread polls at a time. Each poll that does not end in time doubles the number of waits
 * that go without one, so a distant peer or a loaded machine costs one poll in a thousand waits.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class AdaptivePoll {

    private static final int MAX_SKIPPED = 1024;

    /** Ends a poll if the clock is coarse. */
    private static final int MAX_LOOKS = 500;

    private final LongSupplier clock;
    private final long limit;
    private final AtomicBoolean polling = new AtomicBoolean();

    // Guarded by polling.
    private int penalty;
    private int skips;

    /**
     * Creates a poll.
     *
     * @param clock a monotonic clock in nanoseconds
     * @param limit the longest time of one poll
     */
    public AdaptivePoll(LongSupplier clock, Duration limit) {
        this.clock = clock;
        this.limit = limit.toNanos();
    }

    /** Waits briefly for a condition; returns false if the caller has to sleep for it. */
    public boolean until(BooleanSupplier condition) {
        if (polling.get() || !polling.compareAndSet(false, true)) {
            return false;
        }
        try {
            if (skips > 0) {
                skips--;
                return false;
            }
            return poll(condition);
        } finally {
            polling.set(false);
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // only speed depends on the yield
    private boolean poll(BooleanSupplier condition) {
        long begun = clock.getAsLong();
        boolean met = false;
        boolean inTime = true;
        for (int look = 0; !met && inTime && look < MAX_LOOKS; look++) {
            Thread.yield();
            met = condition.getAsBoolean();
            inTime = clock.getAsLong() - begun <= limit;
        }
        if (met && inTime) {
            penalty /= 2;
        } else {
            penalty = Math.min(MAX_SKIPPED, Math.max(1, 2 * penalty));
            skips = penalty;
        }
        return met;
    }
}
