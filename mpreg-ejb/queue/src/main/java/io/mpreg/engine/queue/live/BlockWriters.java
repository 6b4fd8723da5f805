package io.mpreg.engine.queue.live;

import io.mpreg.wire.bin.BlockWriter;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * The spare writers of a node's blocks. A thread that finds none makes one, and one that finds no
 * room drops its own.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class BlockWriters {

    private static final int SPARE = 4;

    /** Only a page with a large message makes the buffer of a writer larger. */
    private static final int MAX_CAPACITY = 512 << 10;

    private final Queue<BlockWriter> spare = new ArrayBlockingQueue<>(SPARE);

    BlockWriter take() {
        BlockWriter writer = spare.poll();
        return writer == null ? new BlockWriter() : writer;
    }

    void give(BlockWriter writer) {
        if (writer.capacity() <= MAX_CAPACITY) {
            spare.offer(writer);
        }
    }
}
