package io.mpreg.client.connection;

/**
 * Scores the run time of a callback. Only a callback that has been quick many times, and recently,
 * may run on the reader thread.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Concurrent updates may be lost.
 */
public final class InlineEligibility {

    /** The longest run that counts as quick. */
    private static final long QUICK_NANOS = 1_000_000;

    private static final int INITIAL_SCORE = -32;
    private static final int MIN_SCORE = -1024;
    private static final int SLOW = -64;
    private static final int MAX_SCORE = 64;
    private static final int PENALTY = 16;

    private volatile int score = INITIAL_SCORE;

    boolean isQuick() {
        return score >= 0;
    }

    /** Records that the callback blocked, which weighs more than a slow run on a busy machine. */
    void waited() {
        score = MIN_SCORE;
    }

    void took(long nanos) {
        int now = score;
        if (nanos > QUICK_NANOS) {
            score = Math.max(Math.min(now, SLOW), now - PENALTY);
        } else if (now < MAX_SCORE) {
            score = now + 1;
        }
    }
}
