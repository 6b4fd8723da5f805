package io.mpreg.engine.journal.log;

import io.mpreg.engine.journal.disk.DamageException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.JournalErrors;
import io.mpreg.engine.journal.segment.RecordFormat;
import io.mpreg.engine.journal.segment.Segment;
import io.mpreg.engine.journal.segment.SegmentReader;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.RecordSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Reads records by position, singly or in ranges of neighbours.
 *
 * <p><b>Threads.</b> Thread-safe. A segment is pinned during a read, so it cannot be recycled.
 */
public final class JournalReader {

    /** The maximum size of a combined read. */
    static final int BLOCK = 256 << 10;

    /** The maximum distance between the starts of records in a combined read. */
    public static final int NEAR = 16 << 10;

    /** The maximum number of concurrent combined reads; further callers read singly. */
    public static final int BLOCKS = 4;

    private static final int FIRST = 2048;
    private static final Comparator<Wanted> ORDER =
            Comparator.comparingLong(one -> one.found.position());

    private final Disk disk;
    private final AppendLog log;
    private final ArrayBlockingQueue<ByteBuffer> blocks = new ArrayBlockingQueue<>(BLOCKS);
    private final AtomicInteger made = new AtomicInteger();

    private final boolean released;

    /** Creates a reader, which with {@code released} also finds dead records in their files. */
    public JournalReader(Disk disk, AppendLog log, boolean released) {
        this.released = released;
        this.disk = disk;
        this.log = log;
    }

    /** Reads a record into buffers that the caller owns; empty if it is dead. */
    public Optional<JournalRecord> read(long position) {
        AppendLog.Found found = log.find(position, released);
        if (found == null) {
            return Optional.empty();
        }
        ByteBuffer bytes = found.bytes();
        if (bytes != null) {
            return Optional.of(SegmentReader.entry(bytes, 0, found.position()));
        }
        try {
            return Optional.of(read(found.segment(), found.position()));
        } catch (IOException e) {
            throw JournalErrors.failed(disk, "reading " + found.segment().name(), e);
        } catch (DamageException e) {
            throw JournalErrors.corrupt(e);
        } finally {
            found.segment().unpin();
        }
    }

    /** Reads the records that have neighbours and skips the rest. */
    public void readTogether(long[] positions, int count, RecordSink into) {
        ByteBuffer block = block();
        if (block == null) {
            return;
        }
        AppendLog.@Nullable Found[] found = new AppendLog.@Nullable Found[0];
        try {
            found = log.find(positions, count, released);
            Wanted[] filed = new Wanted[count];
            int files = 0;
            for (int i = 0; i < count; i++) {
                AppendLog.Found one = found[i];
                if (one != null && one.bytes() == null) {
                    filed[files++] = new Wanted(i, one);
                } else if (one != null && one.bytes() != null) {
                    into.read(i, SegmentReader.entry(one.bytes(), 0, one.position()));
                }
            }
            Arrays.sort(filed, 0, files, ORDER);
            for (int from = 0; from < files; ) {
                int to = range(filed, from, files);
                if (to - from > 1) {
                    readRange(filed, from, to, block, into);
                }
                from = to;
            }
        } finally {
            for (AppendLog.Found one : found) {
                if (one != null && one.bytes() == null) {
                    one.segment().unpin();
                }
            }
            blocks.add(block.clear());
        }
    }

    /*
     * Returns a free block, or null if all are in use.
     */
    private @Nullable ByteBuffer block() {
        ByteBuffer free = blocks.poll();
        if (free != null || made.get() >= BLOCKS || made.incrementAndGet() > BLOCKS) {
            return free;
        }
        return ByteBuffer.allocateDirect(BLOCK);
    }

    /*
     * Returns the end index of a range of neighbours.
     */
    private static int range(Wanted[] all, int from, int end) {
        AppendLog.Found first = all[from].found;
        int to = from + 1;
        while (to < end
                && all[to].found.segment() == first.segment()
                && all[to].offset() - all[to - 1].offset() <= NEAR
                && all[to].offset() + FIRST - RecordFormat.offset(first.position()) <= BLOCK) {
            to++;
        }
        return to;
    }

    private static void readRange(
            Wanted[] all, int from, int to, ByteBuffer block, RecordSink into) {
        Segment segment = all[from].found.segment();
        int begin = all[from].offset();
        int end = Math.min(all[to - 1].offset() + FIRST, segment.capacity);
        block.clear().limit(end - begin);
        try {
            segment.file.read(block, begin);
        } catch (IOException e) {
            // The single read that follows reports the error.
            return;
        }
        block.flip();
        for (int i = from; i < to; i++) {
            Wanted one = all[i];
            int at = one.offset() - begin;
            if (isThere(block, at, segment, one.offset())) {
                into.read(one.index, SegmentReader.entry(block, at, one.found.position()));
            }
        }
    }

    private static boolean isThere(ByteBuffer block, int at, Segment segment, int offset) {
        if (at + RecordFormat.HEAD > block.limit()) {
            return false;
        }
        int length = block.getInt(at);
        return RecordFormat.fits(length, offset, segment.capacity)
                && at + length <= block.limit()
                && RecordFormat.isValid(block, at, length, segment.header.salt(), offset);
    }

    private JournalRecord read(Segment segment, long position) throws IOException, DamageException {
        int offset = RecordFormat.offset(position);
        ByteBuffer bytes = ByteBuffer.allocate(Math.min(FIRST, segment.capacity - offset));
        segment.file.read(bytes, offset);
        int length = bytes.position() < RecordFormat.HEAD ? 0 : bytes.getInt(0);
        boolean sound = RecordFormat.fits(length, offset, segment.capacity);
        if (sound && length > bytes.capacity()) {
            ByteBuffer whole = ByteBuffer.allocate(length);
            whole.put(bytes.flip());
            segment.file.read(whole, offset + whole.position());
            bytes = whole;
        }
        if (!sound
                || bytes.position() < length
                || !RecordFormat.isValid(bytes, 0, length, segment.header.salt(), offset)) {
            throw DamageException.in(disk, segment.name(), offset, "the record is invalid");
        }
        return SegmentReader.entry(bytes.clear(), 0, position);
    }

    private record Wanted(int index, AppendLog.Found found) {
        int offset() {
            return RecordFormat.offset(found.position());
        }
    }
}
