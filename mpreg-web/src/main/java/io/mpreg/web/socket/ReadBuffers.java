package io.mpreg.web.socket;

import java.util.concurrent.ArrayBlockingQueue;

/**
 * A pool of read buffers, so that only connections being read hold one.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class ReadBuffers {

    /** Largest read for which Open Liberty reuses its own buffers. */
    static final int BYTES = 64 << 10;

    private static final int CAPACITY = 32;

    private final ArrayBlockingQueue<byte[]> free = new ArrayBlockingQueue<>(CAPACITY);

    byte[] take() {
        byte[] kept = free.poll();
        return kept == null ? new byte[BYTES] : kept;
    }

    void release(byte[] buffer) {
        free.offer(buffer);
    }
}
