package io.mpreg.engine.time;

import java.time.Duration;
import java.time.Instant;

/**
 * Time arithmetic that saturates instead of overflowing. Users ask for "forever" with {@code
 * Duration.ofMillis(Long.MAX_VALUE)} or {@code ChronoUnit.FOREVER.getDuration()}.
 */
public final class Deadlines {

    /** A deadline that is never reached. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long MAX_SECONDS = Long.MAX_VALUE / 1_000 - 1;

    private Deadlines() {}

    /** Adds a delay to a time in the same unit; returns {@link #NEVER} on overflow. */
    public static long after(long time, long wait) {
        long sum = time + wait;
        // On overflow the sign of the sum differs from that of both operands.
        return ((time ^ sum) & (wait ^ sum)) >= 0 ? sum : wait > 0 ? NEVER : Long.MIN_VALUE;
    }

    /** Adds a delay to a time in milliseconds; returns {@link #NEVER} on overflow. */
    public static long after(long millis, Duration wait) {
        return after(millis, millis(wait));
    }

    /** Converts to epoch milliseconds; returns {@link #NEVER} on overflow. */
    public static long millis(Instant time) {
        return millis(Duration.ofSeconds(time.getEpochSecond(), time.getNano()));
    }

    /** Converts to whole milliseconds; returns {@link #NEVER} on overflow. */
    public static long millis(Duration time) {
        long seconds = time.getSeconds();
        if (seconds > MAX_SECONDS) {
            return NEVER;
        }
        if (seconds < -MAX_SECONDS) {
            return Long.MIN_VALUE;
        }
        return seconds * 1_000 + time.getNano() / NANOS_PER_MILLI;
    }
}
