package io.mpreg.engine.queue.backup;

import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.store.RecordFormats;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The body of a block that is being written: big-endian numbers, and bytes behind their length. */
final class BlockBody {
    private ByteBuffer bytes;

    BlockBody(int capacity) {
        bytes = ByteBuffer.allocate(capacity);
    }

    BlockBody number(long value) {
        room(Long.BYTES).putLong(value);
        return this;
    }

    BlockBody sized(byte[] value) {
        room(Integer.BYTES + value.length).putInt(value.length).put(value);
        return this;
    }

    /** Reads the result of {@link #sized(byte[])}. */
    static byte[] sized(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("a field goes beyond its block");
        }
        byte[] value = new byte[length];
        in.get(value);
        return value;
    }

    BlockBody text(String value) {
        return sized(value.getBytes(StandardCharsets.UTF_8));
    }

    static String text(ByteBuffer in) {
        return new String(sized(in), StandardCharsets.UTF_8);
    }

    BlockBody message(StoredMessage message) {
        return sized(RecordFormats.header(message, 0)).sized(message.content().payload().bytes());
    }

    static StoredMessage message(ByteBuffer in) {
        byte[] header = sized(in);
        return new StoredMessage(
                RecordFormats.head(header, 0).head(), RecordFormats.content(header, sized(in)));
    }

    /** Returns the bytes so far, and begins anew. */
    byte[] toBytes() {
        byte[] all = Arrays.copyOf(bytes.array(), bytes.position());
        bytes.clear();
        return all;
    }

    private ByteBuffer room(int more) {
        if (bytes.remaining() < more) {
            bytes =
                    ByteBuffer.allocate(Math.max(2 * bytes.capacity(), bytes.position() + more))
                            .put(bytes.flip());
        }
        return bytes;
    }
}
