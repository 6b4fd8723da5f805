package io.mpreg.engine.cluster.link;

import io.mpreg.engine.cluster.spi.Lane;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * One message of the group: a header, then chunks of the frames of one lane. The format is in
 * {@code docs/internals/cluster.md}.
 */
final class LinkBatch {
    /** The protocol version of this release. */
    static final int VERSION = 1;

    static final int HEADER = 19;
    static final int CHUNK_HEADER = 4;
    static final int MAX_SIZE = 60 << 10;

    /** The flag of a chunk that is not the first of its frame. */
    static final int CONTINUED = 1;

    /** The flag of a chunk that is not the last of its frame. */
    static final int MORE = 2;

    private final Lane lane;
    private byte[] bytes;
    private int size = HEADER;

    LinkBatch(Lane lane, int capacity) {
        this.lane = lane;
        bytes = new byte[capacity];
    }

    int size() {
        return size;
    }

    int capacity() {
        return bytes.length;
    }

    /** Returns the length of the longest chunk that fits. */
    int room() {
        return MAX_SIZE - size - CHUNK_HEADER;
    }

    void add(int type, int flags, byte[] body, int offset, int length) {
        int end = size + CHUNK_HEADER + length;
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.min(MAX_SIZE, Math.max(end, bytes.length * 4)));
        }
        bytes[size] = (byte) type;
        bytes[size + 1] = (byte) flags;
        bytes[size + 2] = (byte) (length >>> 8);
        bytes[size + 3] = (byte) length;
        System.arraycopy(body, offset, bytes, size + CHUNK_HEADER, length);
        size = end;
    }

    /** Writes the header and returns the backing array. */
    byte[] seal(int epoch, int sequence, long stamp) {
        ByteBuffer.wrap(bytes)
                .put((byte) VERSION)
                .put((byte) HEADER)
                .put((byte) lane.ordinal())
                .putInt(epoch)
                .putInt(sequence)
                .putLong(stamp);
        return bytes;
    }
}
