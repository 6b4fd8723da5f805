package io.mpreg.wire.ws;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Assembles messages from a client's byte stream, and skips those that exceed the size limit or the
 * node's memory. {@link FrameHeadDecoder} checks the frames against RFC 6455.
 *
 * <p><b>Not</b> safe for use by several threads.
 */
public final class FrameDecoder {

    /**
     * Bytes allocated on a frame's declared length alone. Beyond this, the buffer grows as data
     * arrives.
     */
    public static final int UNRESERVED_BYTES = 256 << 10;

    /** Bytes kept of a skipped message, to identify its requests. */
    public static final int PREFIX_BYTES = 4 << 10;

    private static final byte[] NOTHING = {};

    private final Sink sink;

    private final FrameHeadDecoder head;
    private final String subprotocol;
    private final int opcode;
    private final int maxFrame;

    // The current frame.
    private byte[] payload = NOTHING;
    private long filled;

    /** The earlier fragments of the current message. */
    private @Nullable ByteArrayOutputStream parts;

    /** True while the sink holds a reservation for the message. */
    private boolean reserved;

    /** Non-null while a message is being skipped. */
    private @Nullable ByteArrayOutputStream skippedPrefix;

    private long skippedBytes;

    /**
     * Creates a decoder.
     *
     * @param subprotocol the protocol's name, for error texts
     * @param opcode the one type of message that the protocol takes
     * @param maxFrame maximum bytes of a message; longer messages are skipped
     */
    public FrameDecoder(
            Sink sink, FrameHeadDecoder head, String subprotocol, int opcode, int maxFrame) {
        this.sink = sink;
        this.head = head;
        this.subprotocol = subprotocol;
        this.opcode = opcode;
        this.maxFrame = maxFrame;
    }

    /**
     * Returns the close reason for a peer that sends another type of message than the protocol's.
     */
    public static String wrongTypeReason(String subprotocol, int opcode) {
        return subprotocol
                + (opcode == Opcode.BINARY
                        ? " takes binary frames only"
                        : " takes text frames only");
    }

    /** The consumer of decoded messages. */
    public interface Sink {

        /** Handles a message and takes ownership of the array. */
        void message(byte[] bytes);

        /**
         * Reserves memory for an incomplete message.
         *
         * @param bytes the size so far; 0 releases the reservation
         * @return false to skip the message
         */
        boolean reserve(long bytes);

        /** Reports the prefix and the full length of a skipped message. */
        void skipped(byte[] prefix, long bytes);

        /** Handles a ping, pong or close frame. */
        void control(int opcode, byte[] payload) throws ProtocolViolation;
    }

    /**
     * Decodes a range of bytes, which may begin and end anywhere in a frame.
     *
     * @throws ProtocolViolation if a frame is invalid or has the wrong type
     */
    public void take(byte[] bytes, int from, int to) throws ProtocolViolation {
        int at = from;
        while (at < to) {
            if (!head.isComplete()) {
                at = head.take(bytes, at, to);
                if (!head.isComplete()) {
                    return;
                }
                beginFrame();
            }
            int more = (int) Math.min(to - at, head.payload() - filled);
            if (isSkipping() || !hasRoom(filled + more)) {
                skip(bytes, at, more);
            } else {
                System.arraycopy(bytes, at, payload, (int) filled, more);
            }
            filled += more;
            at += more;
            if (filled == head.payload()) {
                endFrame();
                head.next();
            }
        }
    }

    private void beginFrame() throws ProtocolViolation {
        boolean data = !Opcode.isControl(head.opcode());
        if (data && head.opcode() != Opcode.CONTINUATION && head.opcode() != opcode) {
            throw new ProtocolViolation(
                    CloseCode.UNSUPPORTED, wrongTypeReason(subprotocol, opcode));
        }
        filled = 0;
        if (data && skippedPrefix == null && head.payload() > maxFrame - partsSize()) {
            startSkipping();
        }
        payload =
                head.payload() == 0 || isSkipping()
                        ? NOTHING
                        : new byte[(int) Math.min(head.payload(), UNRESERVED_BYTES)];
    }

    public boolean isWithinMessage() {
        return head.isWithinMessage();
    }

    private int partsSize() {
        return parts == null ? 0 : parts.size();
    }

    private boolean hasRoom(long needed) {
        if (needed <= payload.length) {
            return true;
        }
        int larger = (int) Math.max(needed, Math.min(head.payload(), 2L * payload.length));
        if (!reserve((long) partsSize() + larger)) {
            startSkipping();
            return false;
        }
        payload = Arrays.copyOf(payload, larger);
        return true;
    }

    private boolean reserve(long bytes) {
        if (bytes <= UNRESERVED_BYTES) {
            return true;
        }
        reserved = true;
        return sink.reserve(bytes);
    }

    private void release() {
        if (reserved) {
            reserved = false;
            sink.reserve(0);
        }
    }

    private boolean isSkipping() {
        return skippedPrefix != null && !Opcode.isControl(head.opcode());
    }

    /*
     * Discards the current message except for its prefix.
     */
    private void startSkipping() {
        ByteArrayOutputStream prefix = new ByteArrayOutputStream();
        ByteArrayOutputStream before = parts;
        byte[] some = payload;
        skippedPrefix = prefix;
        skippedBytes = partsSize();
        parts = null;
        payload = NOTHING;
        if (before != null) {
            byte[] all = before.toByteArray();
            prefix.write(all, 0, Math.min(all.length, PREFIX_BYTES));
        }
        keepPrefix(some, 0, (int) filled, 0);
        release();
    }

    private void skip(byte[] bytes, int from, int count) {
        keepPrefix(bytes, from, count, filled);
    }

    private void keepPrefix(byte[] bytes, int from, int count, long place) {
        ByteArrayOutputStream prefix = Objects.requireNonNull(skippedPrefix);
        for (int i = 0; i < count && prefix.size() < PREFIX_BYTES; i++) {
            prefix.write(bytes[from + i] ^ Mask.keyAfter(head.key(), place + i));
        }
    }

    private void endFrame() throws ProtocolViolation {
        byte[] bytes = payload;
        payload = NOTHING;
        if (Opcode.isControl(head.opcode())) {
            Mask.apply(bytes, 0, bytes.length, head.key());
            sink.control(head.opcode(), bytes);
            return;
        }
        ByteArrayOutputStream prefix = skippedPrefix;
        if (prefix != null) {
            skippedBytes += head.payload();
            if (head.isLast()) {
                skippedPrefix = null;
                sink.skipped(prefix.toByteArray(), skippedBytes);
            }
            return;
        }
        Mask.apply(bytes, 0, bytes.length, head.key());
        message(bytes);
    }

    private void message(byte[] bytes) {
        ByteArrayOutputStream all = parts;
        if (all == null && head.isLast()) {
            sink.message(bytes);
            release();
            return;
        }
        if (all == null) {
            all = new ByteArrayOutputStream(2 * bytes.length);
            parts = all;
        }
        all.write(bytes, 0, (int) head.payload());
        if (head.isLast()) {
            parts = null;
            sink.message(all.toByteArray());
            release();
        } else if (!reserve(all.size())) {
            filled = 0;
            startSkipping();
        }
    }
}
