package io.mpreg.wire;

import java.time.Duration;

/**
 * Converts durations to milliseconds for messages and timers. Durations are capped at a hundred
 * years, so that adding one to the current time cannot overflow.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class Millis {

    private static final Duration MAX = Duration.ofDays(36_500);

    private static final Duration MIN = MAX.negated();

    private Millis() {}

    /** Returns the milliseconds of a duration. */
    public static long of(Duration duration) {
        return bounded(duration).toMillis();
    }

    /** Returns the duration, capped at a hundred years. */
    public static Duration bounded(Duration duration) {
        if (duration.compareTo(MAX) > 0) {
            return MAX;
        }
        return duration.compareTo(MIN) < 0 ? MIN : duration;
    }
}
