package io.mpreg.engine.time;

/**
 * A rate per second, with a burst of one second.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class TokenBucket {
    private static final double NANOS = 1e9;
    private static final double MILLIS = 1e3;
    private static final double MAX_DEBT_SECONDS = 10;

    private final int rate;
    private final Clock clock;
    private double tokens;
    private long refilled;
    private long taken;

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
        refill();
        if (tokens < count) {
            return (long) Math.ceil((count - tokens) * MILLIS / rate);
        }
        tokens -= count;
        taken += count;
        return 0;
    }

    /** Returns the number of tokens that were taken since the last call. */
    public synchronized long takenThenReset() {
        long count = taken;
        taken = 0;
        return count;
    }

    /** Removes tokens that were spent elsewhere, even if that leaves a debt of some seconds. */
    public synchronized void debit(long count) {
        refill();
        tokens = Math.max(-MAX_DEBT_SECONDS * rate, tokens - count);
    }

    private void refill() {
        long now = clock.nanos();
        tokens = Math.min(rate, tokens + (now - refilled) / NANOS * rate);
        refilled = now;
    }
}
