package io.mpreg.reactive;

/**
 * The size of a channel's next take. A take costs as much as many messages, but those that wait for
 * a slow consumer are kept from other instances, and large ones fill the heap. So the size follows
 * the last take: it is what the consumer handles in a tenth of a second, within 8 MiB.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class ReadAhead {

    private static final long WORK_MS = 100;
    private static final long MAX_BYTES = 8 << 20;

    private final int limit;
    private int size;

    private int arrived;
    private long arrivedAt;
    private int largest;

    ReadAhead(int limit) {
        this.limit = limit;
        size = Math.min(2, limit);
    }

    /** Notes a take with its number of messages, and the bytes of the largest. */
    void arrived(int messages, int largestBytes, long millis) {
        arrived = messages;
        largest = largestBytes;
        arrivedAt = millis;
    }

    /** Returns the size, at the time at which the consumer is ready for more. */
    int next(long millis) {
        if (arrived > 0) {
            long bySpeed = millis == arrivedAt ? limit : arrived * WORK_MS / (millis - arrivedAt);
            long byBytes = MAX_BYTES / Math.max(1, largest);
            size =
                    (int)
                            Math.max(
                                    1,
                                    Math.min(
                                            Math.min(bySpeed, byBytes),
                                            Math.min(2L * size, limit)));
            arrived = 0;
        }
        return size;
    }
}
