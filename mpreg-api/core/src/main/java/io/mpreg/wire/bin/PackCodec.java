package io.mpreg.wire.bin;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.util.Arrays;
import java.util.Map;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * Packed messages: compressed with DEFLATE (RFC 1951) in the zlib format (RFC 1950).
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class PackCodec {

    /** Enough bytes for the type, the length and the id of a message. */
    private static final int HEAD = 32;

    private PackCodec() {}

    /**
     * Compresses a message.
     *
     * @param array holds the message
     * @param from the start of the message
     * @param to the end of the message, exclusive
     * @return the packed message, or null if it would not be smaller
     */
    public static byte @Nullable [] pack(byte[] array, int from, int to) {
        int size = to - from;
        byte[] room = new byte[size];
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        int packed;
        try {
            deflater.setInput(array, from, size);
            deflater.finish();
            packed = deflater.deflate(room);
            if (!deflater.finished()) {
                return null;
            }
        } finally {
            deflater.end();
        }
        BinaryWriter out = new BinaryWriter();
        out.begin(MessageType.PACKED).number(size).bytes(room, 0, packed).end();
        return out.size() - 1 < size ? out.tail(1) : null;
    }

    /**
     * A packed message.
     *
     * @param size the announced size after unpacking
     */
    public record Packed(long size, byte[] bytes) {}

    /** Reads a packed message. */
    public static Packed read(BinaryReader in) {
        return new Packed(in.number(), in.rest());
    }

    /** Returns the head of a packed message without unpacking the rest. */
    public static PartCodec.Head head(Packed message) {
        byte[] first = new byte[HEAD];
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(message.bytes());
            return PartCodec.head(Arrays.copyOf(first, inflater.inflate(first)));
        } catch (DataFormatException e) {
            throw new BinaryException("a packed message is malformed: " + e.getMessage());
        } finally {
            inflater.end();
        }
    }

    /**
     * Unpacks a message into a frame of its own.
     *
     * @param maxBytes the size limit in bytes
     * @throws BinaryException if the message is malformed
     * @throws MpregException {@link ErrorCode#PAYLOAD_TOO_LARGE}, before unpacking, if it exceeds
     *     the limit
     */
    public static byte[] unpack(Packed message, long maxBytes) {
        long size = message.size();
        if (size > maxBytes) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "the message has "
                            + size
                            + " bytes unpacked, at most "
                            + maxBytes
                            + " are allowed",
                    Map.of("limit", maxBytes, "bytes", size));
        }
        byte[] packed = message.bytes();
        // DEFLATE cannot exceed this ratio, so a larger announced size is false.
        if (size > 1032L * packed.length + 64) {
            throw new BinaryException("the packed message is too short to unpack to " + size);
        }
        byte[] frame = new byte[1 + (int) size];
        frame[0] = MessageType.VERSION;
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(packed);
            int at = 1;
            int more;
            while (at < frame.length
                    && (more = inflater.inflate(frame, at, frame.length - at)) > 0) {
                at += more;
            }
            if (at < frame.length
                    || (!inflater.finished() && inflater.inflate(new byte[1]) > 0)
                    || !inflater.finished()) {
                throw new BinaryException("a packed message does not have its announced size");
            }
        } catch (DataFormatException e) {
            throw new BinaryException("a packed message is malformed: " + e.getMessage());
        } finally {
            inflater.end();
        }
        if (frame.length > 1 && frame[1] == MessageType.PACKED) {
            throw new BinaryException("a packed message is packed again");
        }
        return frame;
    }

    /** Returns the message, packed if that makes it smaller. */
    public static byte[] packed(byte[] message) {
        byte[] smaller = pack(message, 0, message.length);
        return smaller == null ? message : smaller;
    }
}
