package io.mpreg.engine.journal.log;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/**
 * A pool of write buffers.
 *
 * <p><b>Threads.</b> Guarded by the journal's lock.
 */
final class WriteBuffers {

    private final int bytes;
    private final int maxFree;
    private final ArrayDeque<ByteBuffer> free = new ArrayDeque<>();

    WriteBuffers(int bytes, int kept) {
        this.bytes = bytes;
        this.maxFree = kept;
    }

    /** Returns a buffer of at least this size. */
    ByteBuffer take(int atLeast) {
        if (atLeast > bytes) {
            // Use an unpooled heap buffer, so that a rare large record does not tie up memory.
            return ByteBuffer.allocate(atLeast);
        }
        ByteBuffer buffer = free.pollFirst();
        return buffer == null ? ByteBuffer.allocateDirect(bytes) : buffer.clear();
    }

    void give(ByteBuffer buffer) {
        if (buffer.isDirect() && free.size() < maxFree) {
            free.addFirst(buffer);
        }
    }
}
