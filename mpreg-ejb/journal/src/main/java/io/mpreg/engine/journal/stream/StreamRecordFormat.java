package io.mpreg.engine.journal.stream;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The layout of one record. Its head has a checksum of its own, so that a reader can step over a
 * damaged body, and never allocates for a damaged length.
 */
final class StreamRecordFormat {

    static final int HEAD = 32;

    private static final int HEADER_LENGTH = 4;
    private static final int OFFSET = 8;
    private static final int TIME = 16;
    private static final int CONTENT_CHECKSUM = 24;
    private static final int HEAD_CHECKSUM = 28;

    private StreamRecordFormat() {}

    /** Encodes a record, and leaves the positions of its parts unchanged. */
    static byte[] encode(long offset, long time, ByteBuffer header, ByteBuffer body) {
        int length = HEAD + header.remaining() + body.remaining();
        ByteBuffer out = ByteBuffer.allocate(length);
        out.putInt(0, length)
                .putInt(HEADER_LENGTH, header.remaining())
                .putLong(OFFSET, offset)
                .putLong(TIME, time)
                .put(HEAD, header, header.position(), header.remaining())
                .put(HEAD + header.remaining(), body, body.position(), body.remaining());
        out.putInt(CONTENT_CHECKSUM, checksum(out, HEAD, length));
        return out.putInt(HEAD_CHECKSUM, checksum(out, 0, HEAD_CHECKSUM)).array();
    }

    static boolean hasValidHead(ByteBuffer in, int at) {
        int header = in.getInt(at + HEADER_LENGTH);
        return in.getInt(at + HEAD_CHECKSUM) == checksum(in, at, at + HEAD_CHECKSUM)
                && header >= 0
                && (long) HEAD + header <= length(in, at);
    }

    static boolean hasValidContent(ByteBuffer in, int at) {
        return in.getInt(at + CONTENT_CHECKSUM) == checksum(in, at + HEAD, at + length(in, at));
    }

    /** Returns the bytes of a record with its head. */
    static int length(ByteBuffer in, int at) {
        return in.getInt(at);
    }

    static long offset(ByteBuffer in, int at) {
        return in.getLong(at + OFFSET);
    }

    static long time(ByteBuffer in, int at) {
        return in.getLong(at + TIME);
    }

    static ByteBuffer header(ByteBuffer in, int at) {
        return in.slice(at + HEAD, in.getInt(at + HEADER_LENGTH));
    }

    static ByteBuffer body(ByteBuffer in, int at) {
        int before = HEAD + in.getInt(at + HEADER_LENGTH);
        return in.slice(at + before, length(in, at) - before);
    }

    private static int checksum(ByteBuffer in, int from, int to) {
        CRC32C crc = new CRC32C();
        crc.update(in.limit(to).position(from));
        in.clear();
        return (int) crc.getValue();
    }
}
