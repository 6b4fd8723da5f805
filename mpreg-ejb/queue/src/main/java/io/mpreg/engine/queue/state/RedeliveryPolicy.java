package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.spi.LongRetries;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.time.Deadlines;
import java.time.Duration;

/** The time for an attempt, the limit of attempts and the backoff between them. Immutable. */
final class RedeliveryPolicy {

    final long ackTimeoutMs;

    private final long maxBackoff;
    private final QueueSettings settings;
    private final int maxRetries;

    RedeliveryPolicy(QueueSettings settings, Duration maxBackoff) {
        this(settings, settings.maxRetries(), maxBackoff);
    }

    private RedeliveryPolicy(QueueSettings settings, int maxRetries, Duration maxBackoff) {
        this.settings = settings;
        this.maxRetries = maxRetries;
        this.maxBackoff = Deadlines.millis(maxBackoff);
        this.ackTimeoutMs = Deadlines.millis(settings.ackTimeout());
    }

    /** Returns the policy for consumers with long retries. It replaces no number that was set. */
    static RedeliveryPolicy lengthened(
            QueueSettings settings, boolean ownRetries, QueueEngineSettings node) {
        boolean set =
                ownRetries
                        || node.fixedRetries()
                        || settings.maxRetries() != QueueEngineSettings.DEFAULT_RETRIES;
        return set
                ? new RedeliveryPolicy(settings, node.maxBackoff())
                : new RedeliveryPolicy(settings, LongRetries.RETRIES, node.longBackoff());
    }

    /** Returns a policy that does not end before the long retries do, unless it has fewer tries. */
    RedeliveryPolicy withLongPauses(QueueEngineSettings node) {
        return maxRetries < LongRetries.RETRIES
                ? this
                : new RedeliveryPolicy(settings, maxRetries, node.longBackoff());
    }

    boolean isLengthened() {
        return maxRetries > settings.maxRetries();
    }

    /** Returns whether only long retries allow another attempt after this number of failures. */
    boolean isLengthenedAt(int failed) {
        return failed > settings.maxRetries() && !isExhausted(failed);
    }

    Duration ackTimeout() {
        return settings.ackTimeout();
    }

    /** Returns whether this number of failures uses up the attempts. */
    boolean isExhausted(int failed) {
        return failed > maxRetries;
    }

    /**
     * Returns the pause in milliseconds. It doubles with each failure, and jitter from the delivery
     * number separates copies that failed together.
     */
    long pause(int failed, long delivery) {
        long first = settings.backoff().toMillis();
        return first <= 0 ? 0 : LongRetries.millis(first, maxBackoff, failed, delivery);
    }

    /** Returns the dead-letter reason for a copy whose last attempt has failed. */
    String exhausted(String error) {
        return "not processed in " + (maxRetries + 1L) + " deliveries: " + error;
    }
}
