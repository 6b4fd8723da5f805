package io.mpreg.engine.time;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A hybrid logical clock. An effect has a greater stamp than its cause, on any node and whatever
 * the wall clocks say. A stamp is the greatest wall clock seen, in milliseconds, followed by a
 * counter of 16 bits.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class HybridClock {
    private static final int COUNTER_BITS = 16;

    private final Clock wall;
    private final AtomicLong last = new AtomicLong();

    // The reading from which elapsing() counts; guarded by this.
    private long baseMillis;
    private long baseNanos;

    public HybridClock(Clock wall) {
        this.baseNanos = wall.nanos();
        this.wall = wall;
    }

    /** Returns a stamp greater than all that this clock has issued or observed. */
    public long next() {
        return last.accumulateAndGet(
                wall.millis() << COUNTER_BITS, (before, now) -> Math.max(before + 1, now));
    }

    /**
     * Returns the milliseconds of a time that never stands still. Stamps alone do, once the clock
     * that was ahead is gone or corrected, until a wall clock has reached them. This time goes on
     * at half speed then, so that the wall clocks still catch up with it.
     */
    public synchronized long elapsing() {
        long nanos = wall.nanos();
        long least = baseMillis + (nanos - baseNanos) / 1_000_000 / 2;
        observe(least << COUNTER_BITS);
        long now = millis(next());
        if (now > least) {
            baseMillis = now;
            baseNanos = nanos;
        }
        return now;
    }

    /** Takes account of another node's stamp. */
    public void observe(long stamp) {
        last.accumulateAndGet(stamp, Math::max);
    }

    /** Returns the greatest stamp issued or observed so far. */
    public long latest() {
        return last.get();
    }

    /**
     * Returns the stamp of an event without advancing a clock. It is less than any stamp issued
     * later.
     *
     * @param latest the value of {@link #latest} at the event
     */
    public static long stamp(long latest, long millis) {
        return Math.max(latest, (millis << COUNTER_BITS) - 1);
    }

    /** Returns the wall-clock part of a stamp. */
    public static long millis(long stamp) {
        return stamp >>> COUNTER_BITS;
    }
}
