package io.mpreg.client.topic;

/**
 * The number of messages that a node may send ahead of a listener: many small ones, or fewer large
 * ones.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class CreditWindow {

    private static final int MIN_MESSAGES = 64;
    private static final int MAX_MESSAGES = 4096;
    private static final long BYTES = 4L << 20;
    private static final int SMOOTH = 4;

    private final int first;

    // Guarded by this.
    private long ahead;
    private int taken;
    private long size;

    /**
     * Creates a window.
     *
     * @param first the credit until the size of messages is known
     */
    CreditWindow(int first) {
        this.first = first;
        this.ahead = first;
        this.size = BYTES / first;
    }

    /** Resets the window to the initial credit, for a new link. */
    synchronized void restart() {
        ahead = first;
        taken = 0;
    }

    /**
     * Records that the listener has processed one or more messages of the given total size.
     *
     * @return the credit to grant, in messages
     */
    synchronized int taken(int messages, long bytes) {
        long mean = bytes / messages;
        size += (mean - size) >> (messages > 1 ? SMOOTH / 2 : SMOOTH);
        taken += messages;
        if (taken * 2L < ahead) {
            return 0;
        }
        long wanted = Math.max(MIN_MESSAGES, Math.min(MAX_MESSAGES, BYTES / Math.max(1, size)));
        long left = ahead - taken;
        taken = 0;
        ahead = Math.max(left, wanted);
        return (int) (ahead - left);
    }
}
