package io.mpreg.engine.journal.log;

import io.mpreg.engine.journal.segment.RecordFormat;
import io.mpreg.engine.journal.segment.Segment;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The unwritten batches: the open one, the waiting ones, and those that the writer has taken.
 *
 * <p><b>Threads.</b> Guarded by the journal's lock.
 */
final class PendingBatches {

    private final WriteBuffers buffers;
    private final Deque<WriteBatch> waiting = new ArrayDeque<>();
    private final List<WriteBatch> writing = new ArrayList<>();
    private @Nullable WriteBatch open;

    PendingBatches(WriteBuffers buffers) {
        this.buffers = buffers;
    }

    /** Returns whether a record of this size fits into the open batch. */
    boolean hasRoom(int bytes) {
        return open != null && open.hasRoom(bytes);
    }

    /** Returns the open batch, creating one if necessary. */
    WriteBatch open(Segment segment, int offset, long sequence, int bytes) {
        WriteBatch batch = open;
        if (batch == null) {
            ByteBuffer buffer = buffers.take(RecordFormat.HEAD + bytes);
            batch = new WriteBatch(segment, offset, sequence, buffer);
            open = batch;
        }
        return batch;
    }

    /** Queues the open batch for the writer. */
    void close() {
        if (open != null) {
            waiting.addLast(open);
            open = null;
        }
    }

    /** Hands the open and the waiting batches to the writer. */
    List<WriteBatch> take() {
        close();
        List<WriteBatch> taken = List.copyOf(waiting);
        waiting.clear();
        writing.addAll(taken);
        return taken;
    }

    /** Recycles written batches and returns their size in bytes. */
    long written(List<WriteBatch> batches) {
        long bytes = 0;
        for (WriteBatch batch : batches) {
            batch.segment.written(batch.nextOffset());
            bytes += batch.content().limit();
            buffers.give(batch.buffer);
        }
        writing.removeAll(batches);
        return bytes;
    }

    boolean isEmpty() {
        return open == null && waiting.isEmpty() && writing.isEmpty();
    }

    /** Returns a copy of the record at an offset if it is not in the file yet. */
    @Nullable ByteBuffer find(Segment segment, int offset) {
        WriteBatch holder = offset < segment.written() ? null : holder(segment, offset);
        if (holder == null) {
            return null;
        }
        int at = offset - holder.offset;
        int length = holder.buffer.getInt(at);
        if (!RecordFormat.fits(length, at, holder.end())) {
            return null;
        }
        ByteBuffer copy = ByteBuffer.allocate(length);
        return copy.put(holder.content().limit(at + length).position(at)).flip();
    }

    private @Nullable WriteBatch holder(Segment segment, int offset) {
        WriteBatch holder = open != null && open.holds(segment, offset) ? open : null;
        for (WriteBatch batch : waiting) {
            holder = batch.holds(segment, offset) ? batch : holder;
        }
        for (WriteBatch batch : writing) {
            holder = batch.holds(segment, offset) ? batch : holder;
        }
        return holder;
    }
}
