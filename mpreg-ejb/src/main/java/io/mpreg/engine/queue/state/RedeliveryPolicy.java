package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.live.QueueContext;

/**
 * How often a message is delivered again, and when.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class RedeliveryPolicy {

    private static final double JITTER = 0.2;

    /** Where doubling has long passed any permitted pause. */
    private static final int MAX_DOUBLINGS = 40;

    private final QueueContext hub;
    private final QueueSettings settings;

    public RedeliveryPolicy(QueueContext hub, QueueSettings settings) {
        this.hub = hub;
        this.settings = settings;
    }

    /** Whether there is no delivery after that many failed ones. */
    boolean isExhausted(int failed) {
        return failed > settings.maxRetries();
    }

    /**
     * The pause after that many failed deliveries, in milliseconds: it doubles from the queue's
     * backoff, and varies so that what failed together parts.
     */
    long pause(int failed) {
        long first = settings.backoff().toMillis();
        if (first <= 0) {
            return 0;
        }
        double pause = first * Math.pow(2, Math.min(failed - 1, MAX_DOUBLINGS));
        double most = Math.max(first, hub.settings.maxBackoff().toMillis());
        return (long) (Math.min(pause, most) * (1 + JITTER * hub.random.nextDouble()));
    }

    /** Why a message is a dead letter whose last permitted delivery failed. */
    public String exhausted(String error) {
        return "not processed in " + (settings.maxRetries() + 1L) + " deliveries: " + error;
    }
}
