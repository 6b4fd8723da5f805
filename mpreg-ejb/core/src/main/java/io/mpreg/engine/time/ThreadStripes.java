package io.mpreg.engine.time;

/**
 * Maps threads to stripes of a shared structure, to reduce contention.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ThreadStripes {

    private static final int SPREAD = 0x9E3779B9;

    private ThreadStripes() {}

    /**
     * Returns the calling thread's fixed stripe, 0 to {@code stripes - 1}. Threads seldom share
     * one.
     *
     * @param stripes the number of stripes, a power of two
     */
    public static int current(int stripes) {
        int id = (int) Thread.currentThread().threadId();
        return ((id * SPREAD) >>> 16) & (stripes - 1);
    }
}
