package io.mpreg.engine.queue.spi;

import io.mpreg.api.spi.Backoff;
import java.time.Duration;
import java.util.Optional;

/**
 * The long retries of edition 0.5, which messages and the steps of workflows share.
 *
 * @param longest the longest pause
 */
public record LongRetries(Duration longest) {

    /** With the default backoffs, the pauses before these retries add up to a day. */
    public static final int RETRIES = 19;

    private static final long FIRST_MS = 1_000;
    private static final double JITTER = 0.2;

    /** Returns the pause after a number of failures; empty if they use up the tries. */
    public Optional<Duration> pause(int failed, long seed) {
        return failed > RETRIES
                ? Optional.empty()
                : Optional.of(
                        Duration.ofMillis(millis(FIRST_MS, longest.toMillis(), failed, seed)));
    }

    /**
     * Returns a pause that doubles with each failure. Jitter from the seed separates tries that
     * have failed together.
     */
    public static long millis(long first, long longest, int failed, long seed) {
        long pause = new Backoff(first, Math.max(first, longest)).millis(failed - 1L);
        return (long) (pause * (1 + JITTER * fraction(seed)));
    }

    /* Spreads consecutive numbers evenly over [0, 1) by Fibonacci hashing. */
    private static double fraction(long number) {
        return ((number * 0x9E3779B97F4A7C15L) >>> 11) * 0x1.0p-53;
    }
}
