package io.mpreg.engine.time;

import java.time.Duration;
import java.time.Instant;

/**
 * Sums of times that stay at the end of time instead of wrapping around: "for ever" is a time that
 * people ask for, as {@code Duration.ofMillis(Long.MAX_VALUE)} or {@code
 * ChronoUnit.FOREVER.getDuration()}.
 */
public final class Deadlines {

    /** The time that never comes. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long MAX_SECONDS = Long.MAX_VALUE / 1_000 - 1;

    private Deadlines() {}

    /** The time so long after another one, both in the same unit; {@link #NEVER} beyond the end. */
    public static long after(long time, long wait) {
        long sum = time + wait;
        // Only two numbers of one sign can pass the end, and the sum has the other sign then.
        return ((time ^ sum) & (wait ^ sum)) >= 0 ? sum : wait > 0 ? NEVER : Long.MIN_VALUE;
    }

    /** The time so long after another one, in milliseconds; {@link #NEVER} beyond the end. */
    public static long after(long millis, Duration wait) {
        return after(millis, millis(wait));
    }

    /** A time in milliseconds since 1970; {@link #NEVER} for one that has more than fit. */
    public static long millis(Instant time) {
        return millis(Duration.ofSeconds(time.getEpochSecond(), time.getNano()));
    }

    /** The whole milliseconds of a duration; {@link #NEVER} for one that has more than fit. */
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
