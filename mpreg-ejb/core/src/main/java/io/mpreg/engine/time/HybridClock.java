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

    public HybridClock(Clock wall) {
        this.wall = wall;
    }

    /** Returns a stamp greater than all that this clock has issued or observed. */
    public long next() {
        return last.accumulateAndGet(
                wall.millis() << COUNTER_BITS, (before, now) -> Math.max(before + 1, now));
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
