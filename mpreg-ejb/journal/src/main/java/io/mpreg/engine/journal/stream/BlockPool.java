package io.mpreg.engine.journal.stream;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/**
 * The buffers that all logs borrow for one read or one flush. At most {@value #BLOCKS} are kept,
 * outside the heap; a further borrower gets a heap buffer, which is garbage afterwards.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class BlockPool {

    static final int BLOCK = 256 << 10;

    private static final int BLOCKS = 16;

    private final ArrayDeque<ByteBuffer> free = new ArrayDeque<>(BLOCKS);
    private int made;

    ByteBuffer take() {
        boolean pooled;
        synchronized (this) {
            if (!free.isEmpty()) {
                return free.pop().clear();
            }
            pooled = made < BLOCKS;
            made += pooled ? 1 : 0;
        }
        return pooled ? ByteBuffer.allocateDirect(BLOCK) : ByteBuffer.allocate(BLOCK);
    }

    synchronized void give(ByteBuffer block) {
        if (block.isDirect()) {
            free.push(block);
        }
    }
}
