package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.time.Deadlines;
import java.time.Duration;

/**
 * How often a message is delivered again, and when.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class RedeliveryPolicy {

    private static final double JITTER = 0.2;

    /** Where doubling has long passed any permitted pause. */
    private static final int MAX_DOUBLINGS = 40;

    private final long maxBackoff;
    private final QueueSettings settings;

    RedeliveryPolicy(QueueSettings settings, Duration maxBackoff) {
        this.settings = settings;
        this.maxBackoff = Deadlines.millis(maxBackoff);
    }

    /** Whether there is no delivery after that many failed ones. */
    boolean isExhausted(int failed) {
        return failed > settings.maxRetries();
    }

    /**
     * The pause after that many failed deliveries, in milliseconds: it doubles from the queue's
     * backoff, and varies so that what failed together parts.
     */
    long pause(int failed, long delivery) {
        long first = settings.backoff().toMillis();
        if (first <= 0) {
            return 0;
        }
        double pause = first * Math.pow(2, Math.min(failed - 1, MAX_DOUBLINGS));
        double max = Math.max(first, maxBackoff);
        return (long) (Math.min(pause, max) * (1 + JITTER * fraction(delivery)));
    }

    /** Why a message is a dead letter whose last permitted delivery failed. */
    String exhausted(String error) {
        return "not processed in " + (settings.maxRetries() + 1L) + " deliveries: " + error;
    }

    /* Spreads consecutive numbers evenly over [0, 1) by Fibonacci hashing. */
    private static double fraction(long number) {
        return ((number * 0x9E3779B97F4A7C15L) >>> 11) * 0x1.0p-53;
    }
}
