package io.mpreg.client;

/**
 * Scores the run time of a callback. Only a callback that has been quick many times, and recently,
 * may run on the reader thread.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Concurrent updates may be lost.
 */
final class Quickness {

    /** The longest run that counts as quick. */
    private static final long QUICK_NANOS = 1_000_000;

    private static final int FIRST = -32;
    private static final int LEAST = -1024;
    private static final int SLOW = -64;
    private static final int MOST = 64;
    private static final int FINE = 16;

    private volatile int score = FIRST;

    boolean isQuick() {
        return score >= 0;
    }

    /** Records that the callback blocked, which weighs more than a slow run on a busy machine. */
    void waited() {
        score = LEAST;
    }

    void took(long nanos) {
        int now = score;
        if (nanos > QUICK_NANOS) {
            score = Math.max(Math.min(now, SLOW), now - FINE);
        } else if (now < MOST) {
            score = now + 1;
        }
    }
}
