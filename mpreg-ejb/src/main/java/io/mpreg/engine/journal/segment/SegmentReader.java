package io.mpreg.engine.journal.segment;

import io.mpreg.engine.journal.spi.JournalRecord;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Reads the records of a segment one after another, as long as each is sound and follows the one
 * before.
 *
 * <p><b>Threads.</b> For one thread.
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

    /** Reads from any sequence on. */
    public SegmentReader(Segment segment, ByteBuffer buffer) {
        this(segment, 0, true, buffer);
    }

    /**
     * @param expected the sequence of the first record
     * @param loose whether it may be higher, because what came before is lost
     * @param buffer a buffer of {@link #buffer} to read through, which this reader may replace
     */
    public SegmentReader(Segment segment, long expected, boolean loose, ByteBuffer buffer) {
        this.segment = segment;
        this.expected = expected;
        this.loose = loose;
        this.buffer = buffer.limit(0);
        this.bufferOffset = 0;
    }

    /** A buffer for readers that come one after another. */
    public static ByteBuffer buffer(int capacity) {
        return ByteBuffer.allocateDirect(Math.min(CHUNK, capacity));
    }

    /** Goes to the next record; false at the end of what is sound. */
    public boolean next() throws IOException {
        if (!isValid(next)) {
            return false;
        }
        boolean gap = kind() == RecordFormat.GAP;
        boolean follows = loose && !gap ? sequence() >= expected : gap || sequence() == expected;
        if (kind() < RecordFormat.DATA || kind() > RecordFormat.GAP || !follows) {
            return false;
        }
        offset = next;
        next += size();
        expected = expectedAfter();
        loose = gap;
        return true;
    }

    /** Goes to the record at an offset, whatever its place in the sequence; false if not sound. */
    public boolean seek(int candidate) throws IOException {
        offset = candidate;
        return isValid(candidate);
    }

    /**
     * Whether a record that is sound in itself stands at an offset, whatever its place in the
     * sequence; then the accessors are about it.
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
     * Whether a record that stands at an offset could come after an end; most do not, and what is
     * no record hardly ever could. It is cheap, where {@link #isValid} reads all that a length
     * claims.
     */
    public boolean mayFollow(int candidate, long end) throws IOException {
        at = load(candidate, RecordFormat.HEAD);
        return sequence() >= end
                && RecordFormat.fits(length(), candidate, segment.capacity)
                && isConsistent();
    }

    /* Whether the fields of a head agree with each other as those of every record do. */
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

    /** Whether what stands at an offset looks like the beginning of a record with a sequence. */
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

    /** Where the record begins. */
    public int offset() {
        return offset;
    }

    /** Where the next record should begin. */
    public int end() {
        return next;
    }

    /** The sequence of the next record. */
    public long expected() {
        return expected;
    }

    /** Whether the next record's sequence may be higher. */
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

    /** How far the next record is. */
    int size() {
        return kind() == RecordFormat.GAP ? number() : RecordFormat.align(length());
    }

    /** When a mark was written, in milliseconds since 1970; 0 if it does not say. */
    public long time() {
        return (long) type() << 32 | number() & 0xFFFFFFFFL;
    }

    public long extra() {
        return buffer.getLong(at + 24);
    }

    /** Where a moved record came from, or one of the positions of a release. */
    public long target(int index) {
        return buffer.getLong(at + RecordFormat.HEAD + 8 * index);
    }

    public long position() {
        return RecordFormat.position(segment.number(), offset);
    }

    /** The appender's record, in borrowed buffers. */
    public JournalRecord entry() {
        return entry(buffer, at, position());
    }

    /** The buffer now in use, for the next reader. */
    public ByteBuffer reuse() {
        return buffer;
    }

    /** The appender's record that stands in a buffer. */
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

    /** Sees to it that some bytes are in the buffer, and says where. */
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
