package io.mpreg.engine.queue.cluster.send;

/**
 * The limit of one line's unanswered batches: the sends and bytes of eight full ones. Small batches
 * may be more, or a steady sender would wait a whole round trip for a place. Beyond the eighth they
 * are a millisecond apart, so that the sends of a busy line still gather.
 *
 * <p><b>Threads.</b> Confined to the loop of its line.
 */
final class SendWindow {

    private static final int FULL_BATCHES = 8;

    /** The most unanswered sends. An owner recognises repeats among that many. */
    static final int MAX_SENDS = FULL_BATCHES * SendBatch.MAX_ITEMS;

    private static final int MAX_BYTES = FULL_BATCHES * SendBatch.FULL_BYTES;

    private int batches;
    private int sends;
    private long bytes;
    private long lastMillis;

    /** Returns whether another batch may leave, however full it is. */
    boolean isOpen(long millis) {
        return sends + SendBatch.MAX_ITEMS <= MAX_SENDS
                && (batches < FULL_BATCHES || (millis > lastMillis && bytes < MAX_BYTES));
    }

    void launched(int batchSends, long batchBytes, long millis) {
        batches++;
        sends += batchSends;
        bytes += batchBytes;
        lastMillis = millis;
    }

    void answered(int batchSends, long batchBytes) {
        batches--;
        sends -= batchSends;
        bytes -= batchBytes;
    }
}
