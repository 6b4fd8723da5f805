package io.mpreg.wire.bin;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits a long message into parts. Other messages can pass between the parts, and the receiver can
 * refuse the message before it has all of it.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class PartCodec {

    /** The size in bytes above which a message is sent in parts. */
    public static final int SPLIT_THRESHOLD = 256 << 10;

    /** The maximum size of a part in bytes. */
    public static final int MAX_PART_BYTES = 64 << 10;

    private static final int FIRST = 1;
    private static final int LAST = 2;

    private PartCodec() {}

    /**
     * A part.
     *
     * @param transfer identifies the message among the sender's messages in flight
     * @param first true for the first part
     * @param last true for the last part
     * @param total the size of the message; only in the first part
     * @param bytes a slice of the message, whose first byte is its type
     */
    public record Part(long transfer, boolean first, boolean last, long total, byte[] bytes) {}

    /**
     * Writes a part.
     *
     * @param array holds the message
     * @param begin the start of the message
     * @param end the end of the message, exclusive
     * @param at the start of the part
     * @return the start of the next part
     */
    public static int part(
            BinaryWriter out, long transfer, byte[] array, int begin, int end, int at) {
        int next = Math.min(end, at + MAX_PART_BYTES);
        boolean first = at == begin;
        out.begin(MessageType.PART)
                .number(transfer)
                .octet((first ? FIRST : 0) | (next == end ? LAST : 0));
        if (first) {
            out.number(end - begin);
        }
        out.bytes(array, at, next).end();
        return next;
    }

    /** Splits a long message into encoded parts. */
    public static List<byte[]> split(long transfer, byte[] message) {
        List<byte[]> parts = new ArrayList<>();
        BinaryWriter out = new BinaryWriter();
        int at = 0;
        while (at < message.length) {
            out.clear();
            at = part(out, transfer, message, 0, message.length, at);
            parts.add(out.tail(1));
        }
        return parts;
    }

    /** Reads a part. */
    public static Part part(BinaryReader in) {
        long transfer = in.number();
        int flags = in.octet();
        boolean first = (flags & FIRST) != 0;
        long total = first ? in.number() : 0;
        return new Part(transfer, first, (flags & LAST) != 0, total, in.rest());
    }

    /**
     * The start of a message, as found in its first part.
     *
     * @param type the message type
     * @param number the first number, which is the id of a request
     */
    public record Head(int type, long number) {}

    /**
     * Reads the head of an incomplete message.
     *
     * @throws BinaryException if the first part is too short
     */
    public static Head head(byte[] first) {
        BinaryReader in = BinaryReader.unframed(first);
        int type = in.octet();
        in.number();
        return new Head(type, in.number());
    }
}
