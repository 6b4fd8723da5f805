package io.mpreg.engine.journal.segment;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The layout of records in a segment. Each starts at a multiple of {@link #ALIGN}:
 *
 * <pre>
 *  0 int    length, with these 32 bytes, without padding
 *  4 int    CRC32C of bytes 8 to length, mixed with length, offset and the segment's salt
 *  8 long   sequence; of a mark, that of the next record
 * 16 byte   kind
 * 17 byte   flags
 * 18 short  type (data); upper bits of the time (mark)
 * 20 int    length of the appender's header (data); bytes to skip (gap); lower bits of the time
 *           in milliseconds since 1970 (mark)
 * 24 long   original sequence (data); highest sequence on stable storage (mark); oldest segment
 *           (trim); sequence to go on with (gap)
 * 32        origin of a moved record (long), header, body (data); positions (release)
 * </pre>
 */
public final class RecordFormat {

    public static final int ALIGN = 32;
    public static final int HEAD = 32;

    public static final byte DATA = 1;
    public static final byte RELEASE = 2;
    public static final byte MARK = 3;
    public static final byte TRIM = 4;
    public static final byte GAP = 5;

    public static final byte MOVED = 1;

    private RecordFormat() {}

    public static int align(int length) {
        return (length + ALIGN - 1) & -ALIGN;
    }

    public static long position(long segment, int offset) {
        return segment << 32 | offset;
    }

    /** Returns the segment number of a position. */
    public static long segment(long position) {
        return position >>> 32;
    }

    public static int offset(long position) {
        return (int) position;
    }

    /** Writes the first 32 bytes, except for the checksum, which {@link #seal} adds. */
    public static void head(
            ByteBuffer buffer,
            int at,
            int length,
            long sequence,
            byte kind,
            byte flags,
            int type,
            int number,
            long extra) {
        buffer.putInt(at, length);
        buffer.putLong(at + 8, sequence);
        buffer.put(at + 16, kind);
        buffer.put(at + 17, flags);
        buffer.putShort(at + 18, (short) type);
        buffer.putInt(at + 20, number);
        buffer.putLong(at + 24, extra);
    }

    /**
     * Writes a mark without its checksum at the start of a buffer.
     *
     * @param sequence the next record's sequence
     * @param safe the highest sequence on stable storage
     * @param millis the time in epoch milliseconds
     */
    public static void mark(ByteBuffer buffer, long sequence, long safe, long millis) {
        head(buffer, 0, HEAD, sequence, MARK, (byte) 0, (int) (millis >>> 32), (int) millis, safe);
    }

    /** Adds the checksum and clears the padding. */
    public static void seal(ByteBuffer buffer, int at, int length, long salt, int offset) {
        for (int i = at + length, end = at + align(length); i < end; i++) {
            buffer.put(i, (byte) 0);
        }
        buffer.putInt(at + 4, checksum(buffer, at, length, salt, offset));
    }

    /** Returns whether the checksum matches. The caller has checked the length. */
    public static boolean isValid(ByteBuffer buffer, int at, int length, long salt, int offset) {
        return buffer.getInt(at + 4) == checksum(buffer, at, length, salt, offset);
    }

    /** Returns whether a length is possible for a record at an offset. */
    public static boolean fits(int length, int offset, int capacity) {
        return length >= HEAD && length <= capacity - offset;
    }

    private static int checksum(ByteBuffer buffer, int at, int length, long salt, int offset) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.duplicate().limit(at + length).position(at + 8));
        // A record is valid only at its own offset, and only until the segment is recycled.
        long place = salt ^ ((long) offset << 32 | length) * 0x9E3779B97F4A7C15L;
        place = (place ^ place >>> 32) * 0xD6E8FEB86659FD93L;
        return (int) crc.getValue() ^ (int) (place >>> 32);
    }
}
