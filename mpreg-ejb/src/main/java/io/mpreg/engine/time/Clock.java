package io.mpreg.engine.time;

import java.time.Instant;

/**
 * The engine's source of time.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface Clock {

    /** Returns the monotonic clock in nanoseconds, for measuring durations. */
    long nanos();

    /** Returns the wall clock in epoch milliseconds, for people and other machines. */
    long millis();

    /** Returns the current instant, to the millisecond. */
    default Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    /** Returns the system clock. */
    static Clock system() {
        return SystemClock.INSTANCE;
    }
}
