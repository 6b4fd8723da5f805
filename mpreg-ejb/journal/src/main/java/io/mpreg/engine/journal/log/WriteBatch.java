package io.mpreg.engine.journal.log;

import io.mpreg.engine.journal.segment.RecordFormat;
import io.mpreg.engine.journal.segment.Segment;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.SyncLevel;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Records of one segment that are written together, after a mark.
 *
 * <p><b>Threads.</b> Guarded by the journal's lock until the writer takes the batch. After that
 * only the mark changes, and no reader looks at the mark.
 */
final class WriteBatch {

    final Segment segment;
    final int offset;
    final long firstSequence;
    final ByteBuffer buffer;
    private long[] positions = new long[16];
    private AppendListener[] listeners = new AppendListener[16];
    private boolean[] forced = new boolean[16];
    private int count;
    private int end = RecordFormat.HEAD;
    private boolean force;

    /** Creates an empty batch for an offset in a segment. */
    WriteBatch(Segment segment, int offset, long firstSequence, ByteBuffer buffer) {
        this.segment = segment;
        this.offset = offset;
        this.firstSequence = firstSequence;
        this.buffer = buffer;
    }

    /** Returns whether a record of this size, padding included, fits. */
    boolean hasRoom(int bytes) {
        return bytes <= buffer.capacity() - end;
    }

    /** Returns the next record's offset in the buffer. */
    int end() {
        return end;
    }

    /** Returns the next record's offset in the segment. */
    int nextOffset() {
        return offset + end;
    }

    /** Registers a record that was put at {@link #end}. */
    void added(int bytes, long position, SyncLevel level, AppendListener listener) {
        if (count == positions.length) {
            positions = Arrays.copyOf(positions, count * 2);
            listeners = Arrays.copyOf(listeners, count * 2);
            forced = Arrays.copyOf(forced, count * 2);
        }
        positions[count] = position;
        listeners[count] = listener;
        forced[count] = level == SyncLevel.DISK;
        force |= forced[count];
        count++;
        end += bytes;
    }

    int records() {
        return count;
    }

    /** Returns whether any record needs a force. */
    boolean force() {
        return force;
    }

    /** Returns the bytes to write, including the mark. */
    ByteBuffer content() {
        return buffer.duplicate().limit(end).position(0);
    }

    /** Returns whether this batch holds the record at a segment offset. */
    boolean holds(Segment of, int at) {
        return of == segment && at > offset && at < offset + end;
    }

    AppendListener listener(int index) {
        return listeners[index];
    }

    long position(int index) {
        return positions[index];
    }

    boolean forced(int index) {
        return forced[index];
    }
}
