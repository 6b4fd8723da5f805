package io.mpreg.engine.time;

/**
 * A rate per second, with a burst of one second.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class TokenBucket {
    private static final double NANOS = 1e9;
    private static final double MILLIS = 1e3;

    private final int rate;
    private final Clock clock;
    private double tokens;
    private long refilled;

    public TokenBucket(int rate, Clock clock) {
        this.rate = rate;
        this.clock = clock;
        this.tokens = rate;
        this.refilled = clock.nanos();
    }

    public int rate() {
        return rate;
    }

    /** Takes tokens and returns 0, or returns the milliseconds until there are enough. */
    public synchronized long take(int count) {
        long now = clock.nanos();
        tokens = Math.min(rate, tokens + (now - refilled) / NANOS * rate);
        refilled = now;
        if (tokens < count) {
            return (long) Math.ceil((count - tokens) * MILLIS / rate);
        }
        tokens -= count;
        return 0;
    }
}
