package io.mpreg.wire.tcp;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/**
 * Buffers that connections borrow for one read or write, so that an idle connection holds none.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class BufferPool {

    /** The capacity of each buffer. */
    public static final int BYTES = 128 << 10;

    private static final int MAX_KEPT = 32;

    private final boolean direct;
    private final ArrayDeque<ByteBuffer> free = new ArrayDeque<>();
    private int allocatedDirect;

    private BufferPool(boolean direct) {
        this.direct = direct;
    }

    /** Creates a pool of buffers with arrays, on which ciphers are fastest. */
    public static BufferPool onHeap() {
        return new BufferPool(false);
    }

    /**
     * Creates a pool of buffers that a socket writes without a copy. When all are in use, it lends
     * heap buffers.
     */
    public static BufferPool direct() {
        return new BufferPool(true);
    }

    /** Lends an empty buffer. */
    public synchronized ByteBuffer take() {
        ByteBuffer kept = free.pollLast();
        if (kept != null) {
            return kept.clear();
        }
        if (direct && allocatedDirect < MAX_KEPT) {
            allocatedDirect++;
            return ByteBuffer.allocateDirect(BYTES);
        }
        return ByteBuffer.allocate(BYTES);
    }

    public synchronized void release(ByteBuffer buffer) {
        if (buffer.isDirect() == direct && free.size() < MAX_KEPT) {
            free.addLast(buffer);
        }
    }
}
