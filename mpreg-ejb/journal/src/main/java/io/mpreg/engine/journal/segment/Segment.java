package io.mpreg.engine.journal.segment;

import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.disk.MissingFileException;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One file of the chain, with a bitmap of its live records.
 *
 * <p><b>Threads.</b> Guarded by the journal's lock, except for {@link #written} and the pins.
 */
public final class Segment {

    private static final int GONE = Integer.MIN_VALUE;

    public final SegmentHeader header;
    public final DiskFile file;
    public final int capacity;

    private volatile int written = SegmentHeader.BYTES;

    private final AtomicInteger pins = new AtomicInteger();
    private long[] live = new long[0];
    private int liveRecords;
    private int records;
    private long recordBytes;

    public Segment(SegmentHeader header, DiskFile file) {
        this.header = header;
        this.file = file;
        this.capacity = (int) header.capacity();
    }

    /** Returns the offset up to which readers find records in the file. */
    public int written() {
        return written;
    }

    public void written(int offset) {
        written = offset;
    }

    /** Checks that the segment's name still leads to its open file. */
    public void checkPresent(Disk disk) throws MissingFileException {
        if (!disk.holds(name(), file)) {
            throw new MissingFileException(name());
        }
    }

    public long number() {
        return header.number();
    }

    /** Returns the capacity for records, in bytes. */
    public long room() {
        return (long) capacity - SegmentHeader.BYTES;
    }

    public String name() {
        return SegmentHeader.name(header.number());
    }

    public void markLive(int offset, int length) {
        int slot = offset / RecordFormat.ALIGN;
        int word = slot >> 6;
        if (word >= live.length) {
            int most = ((capacity / RecordFormat.ALIGN) >> 6) + 1;
            live = Arrays.copyOf(live, Math.min(most, Math.max(word + 1, live.length * 2 + 64)));
        }
        live[word] |= 1L << slot;
        liveRecords++;
        records++;
        recordBytes += RecordFormat.align(length);
    }

    /** Marks a record as dead; returns false if no live record starts at the offset. */
    public boolean markDead(int offset) {
        if (!isLive(offset)) {
            return false;
        }
        int slot = offset / RecordFormat.ALIGN;
        live[slot >> 6] &= ~(1L << slot);
        liveRecords--;
        return true;
    }

    /** Returns whether a live record starts at an offset. */
    public boolean isLive(int offset) {
        int slot = offset / RecordFormat.ALIGN;
        return offset >= 0
                && offset % RecordFormat.ALIGN == 0
                && slot >> 6 < live.length
                && (live[slot >> 6] & 1L << slot) != 0;
    }

    /** Returns the first live offset at or after an offset; negative if there is none. */
    public int nextLive(int offset) {
        int slot = offset / RecordFormat.ALIGN;
        int word = slot >> 6;
        long rest = word < live.length ? live[word] & -1L << slot : 0;
        while (rest == 0) {
            if (++word >= live.length) {
                return -1;
            }
            rest = live[word];
        }
        return ((word << 6) + Long.numberOfTrailingZeros(rest)) * RecordFormat.ALIGN;
    }

    public int liveRecords() {
        return liveRecords;
    }

    /** Returns the number of data records, live or dead. */
    public int records() {
        return records;
    }

    /** Estimates the live bytes from the mean record size. */
    public long liveBytes() {
        return records == 0 ? 0 : recordBytes * liveRecords / records;
    }

    /** Estimates the dead bytes. */
    long deadBytes() {
        return recordBytes - liveBytes();
    }

    /** Prevents recycling until {@link #unpin}; returns false if the segment is retired. */
    public boolean pin() {
        if (pins.incrementAndGet() > 0) {
            return true;
        }
        pins.decrementAndGet();
        return false;
    }

    public void unpin() {
        pins.decrementAndGet();
    }

    /** Shuts readers out; returns false while the segment is pinned. */
    public boolean retire() {
        return pins.compareAndSet(0, GONE);
    }

    /** Undoes {@link #retire}. */
    public void restore() {
        pins.addAndGet(-GONE);
    }

    public void close() throws IOException {
        file.close();
    }
}
