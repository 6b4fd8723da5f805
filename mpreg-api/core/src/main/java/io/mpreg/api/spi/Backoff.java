package io.mpreg.api.spi;

import java.time.Duration;

/**
 * Pauses that double from a first one up to a longest.
 *
 * @param firstMs the first pause in milliseconds
 * @param longestMs the longest one
 * @since 0.4
 */
public record Backoff(long firstMs, long longestMs) {
    /** Returns the milliseconds of the pause that follows a number of earlier ones. */
    public long millis(long earlier) {
        return earlier >= Long.numberOfLeadingZeros(firstMs) - 1 && firstMs > 0
                ? longestMs
                : Math.min(longestMs, firstMs << earlier);
    }

    /** Returns the pause that follows a number of earlier ones. */
    public Duration pause(long earlier) {
        return Duration.ofMillis(millis(earlier));
    }

    /**
     * Returns the milliseconds of the pause that follows one of some milliseconds; 0 stands for
     * none.
     */
    public long after(long lastMs) {
        return lastMs > longestMs / 2 ? longestMs : Math.max(firstMs, 2 * lastMs);
    }
}
