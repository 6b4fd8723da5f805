package io.mpreg.engine.journal.segment;

import io.mpreg.engine.journal.spi.JournalRecord;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Reads the records of a segment in order, while each is valid and has the expected sequence.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class SegmentReader {

    private static final int CHUNK = 1 << 20;

    private final Segment segment;
    private ByteBuffer buffer;
    private int bufferOffset;
    private int next = SegmentHeader.BYTES;
    private long expected;
    private boolean loose;
    private int offset;
    private int at;

    /** Creates a reader that accepts any first sequence. */
    public SegmentReader(Segment segment, ByteBuffer buffer) {
        this(segment, 0, true, buffer);
    }

    /**
     * Creates a reader.
     *
     * @param expected the first record's sequence
     * @param loose whether that sequence may be higher, because earlier records are lost
     * @param buffer a read buffer from {@link #buffer}, which this reader may replace
     */
    public SegmentReader(Segment segment, long expected, boolean loose, ByteBuffer buffer) {
        this.segment = segment;
        this.expected = expected;
        this.loose = loose;
        this.buffer = buffer.limit(0);
        this.bufferOffset = 0;
    }

    /** Allocates a buffer that successive readers can share. */
    public static ByteBuffer buffer(int capacity) {
        return ByteBuffer.allocateDirect(Math.min(CHUNK, capacity));
    }

    /** Advances to the next record; returns false after the last valid one. */
    public boolean next() throws IOException {
        if (!isValid(next)) {
            return false;
        }
        boolean gap = kind() == RecordFormat.GAP;
        boolean follows = (loose && !gap) ? sequence() >= expected : gap || sequence() == expected;
        if (kind() < RecordFormat.DATA || kind() > RecordFormat.GAP || !follows) {
            return false;
        }
        offset = next;
        next += size();
        expected = expectedAfter();
        loose = gap;
        return true;
    }

    /** Moves to the record at an offset, ignoring its sequence; returns false if it is invalid. */
    public boolean seek(int candidate) throws IOException {
        offset = candidate;
        return isValid(candidate);
    }

    /**
     * Returns whether a valid record starts at an offset, ignoring its sequence. If so, the
     * accessors describe that record.
     */
    public boolean isValid(int candidate) throws IOException {
        if (candidate < 0 || candidate > segment.capacity - RecordFormat.HEAD) {
            return false;
        }
        at = load(candidate, RecordFormat.HEAD);
        if (!RecordFormat.fits(length(), candidate, segment.capacity)) {
            return false;
        }
        at = load(candidate, length());
        return RecordFormat.isValid(buffer, at, length(), segment.header.salt(), candidate);
    }

    /**
     * Returns whether an offset holds a plausible record head with at least the given sequence.
     * This cheap filter rejects most old data, whereas {@link #isValid} reads the whole claimed
     * length.
     */
    public boolean mayFollow(int candidate, long end) throws IOException {
        at = load(candidate, RecordFormat.HEAD);
        return sequence() >= end
                && RecordFormat.fits(length(), candidate, segment.capacity)
                && isConsistent();
    }

    /*
     * Returns whether the fields of the record head agree with each other.
     */
    private boolean isConsistent() {
        int content = length() - RecordFormat.HEAD;
        boolean plain = buffer.get(at + 17) == 0;
        return switch (kind()) {
            case RecordFormat.DATA ->
                    number() >= 0
                            && (plain
                                    ? number() <= content && extra() == sequence()
                                    : moved() && number() <= content - 8 && extra() < sequence());
            case RecordFormat.RELEASE -> plain && content % 8 == 0 && extra() == content / 8;
            case RecordFormat.MARK, RecordFormat.TRIM, RecordFormat.GAP -> plain && content == 0;
            default -> false;
        };
    }

    /** Returns whether the bytes at an offset look like a record head with a given sequence. */
    public boolean looksLike(int candidate, long sequence) throws IOException {
        if (candidate > segment.capacity - RecordFormat.HEAD) {
            return false;
        }
        at = load(candidate, RecordFormat.HEAD);
        return sequence() == sequence
                && kind() >= RecordFormat.DATA
                && kind() <= RecordFormat.GAP
                && RecordFormat.fits(length(), candidate, segment.capacity);
    }

    /** Returns the current record's offset. */
    public int offset() {
        return offset;
    }

    /** Returns the next record's expected offset. */
    public int end() {
        return next;
    }

    /** Returns the next record's expected sequence. */
    public long expected() {
        return expected;
    }

    /** Returns whether the next sequence may be higher than expected. */
    public boolean loose() {
        return loose;
    }

    public int length() {
        return buffer.getInt(at);
    }

    public long sequence() {
        return buffer.getLong(at + 8);
    }

    public byte kind() {
        return buffer.get(at + 16);
    }

    public boolean moved() {
        return (buffer.get(at + 17) & RecordFormat.MOVED) != 0;
    }

    public int type() {
        return buffer.getShort(at + 18) & 0xFFFF;
    }

    public int number() {
        return buffer.getInt(at + 20);
    }

    /** Returns the distance to the next record. */
    public int size() {
        return kind() == RecordFormat.GAP ? number() : RecordFormat.align(length());
    }

    /** Returns a mark's time in epoch milliseconds; 0 if it has none. */
    public long time() {
        return (long) type() << 32 | (number() & 0xFFFFFFFFL);
    }

    public long extra() {
        return buffer.getLong(at + 24);
    }

    /** Returns the origin of a moved record, or one position of a release. */
    public long target(int index) {
        return buffer.getLong(at + RecordFormat.HEAD + 8 * index);
    }

    public long position() {
        return RecordFormat.position(segment.number(), offset);
    }

    /** Returns the current data record in borrowed buffers. */
    public JournalRecord entry() {
        return entry(buffer, at, position());
    }

    /** Returns the current buffer, for the next reader. */
    public ByteBuffer reuse() {
        return buffer;
    }

    /** Decodes a data record from a buffer. */
    public static JournalRecord entry(ByteBuffer from, int at, long position) {
        boolean moved = (from.get(at + 17) & RecordFormat.MOVED) != 0;
        int header = at + RecordFormat.HEAD + (moved ? 8 : 0);
        int headerLength = from.getInt(at + 20);
        int end = at + from.getInt(at);
        return new JournalRecord(
                position,
                from.getLong(at + 24),
                from.getShort(at + 18) & 0xFFFF,
                from.slice(header, headerLength),
                from.slice(header + headerLength, end - header - headerLength));
    }

    private long expectedAfter() {
        return switch (kind()) {
            case RecordFormat.MARK -> sequence();
            case RecordFormat.GAP -> Math.max(expected, extra());
            default -> sequence() + 1;
        };
    }

    /** Loads a byte range if necessary and returns its index in the buffer. */
    private int load(int from, int bytes) throws IOException {
        if (from >= bufferOffset && from + bytes <= bufferOffset + buffer.limit()) {
            return from - bufferOffset;
        }
        if (bytes > buffer.capacity()) {
            buffer = ByteBuffer.allocate(bytes);
        }
        buffer.clear().limit(Math.min(buffer.capacity(), segment.capacity - from));
        int read = segment.file.read(buffer, from);
        buffer.flip();
        bufferOffset = from;
        if (read < bytes) {
            throw new IOException(
                    segment.name() + " ends at " + (from + read) + ", before its time");
        }
        return 0;
    }
}
