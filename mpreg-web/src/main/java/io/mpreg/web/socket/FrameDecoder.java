package io.mpreg.web.socket;

import io.mpreg.wire.ws.CloseCode;
import io.mpreg.wire.ws.FrameHeadDecoder;
import io.mpreg.wire.ws.Mask;
import io.mpreg.wire.ws.Opcode;
import io.mpreg.wire.ws.ProtocolViolation;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes frames of RFC 6455 out of the bytes that a client sends, however they are cut.
 *
 * <p><b>Not</b> safe for use by several threads.
 */
final class FrameDecoder {

    /** A frame that says that it is longer gets more room only when so much of it is there. */
    static final int UNRESERVED_BYTES = 256 << 10;

    /** How much of a message that is left out is kept, to see what it was. */
    static final int PREFIX_BYTES = 4 << 10;

    private static final byte[] NOTHING = {};

    private final Sink sink;

    private final ChannelOptions options;
    private final FrameHeadDecoder head = FrameHeadDecoder.ofClient();

    // The frame whose head is complete.
    private byte[] payload = NOTHING;
    private long filled;

    /** What came of it. */
    private @Nullable ByteArrayOutputStream parts;

    /** Whether the sink keeps memory for the message. */
    private boolean reserved;

    /** The beginning of a message that is left out; null if none is. */
    private @Nullable ByteArrayOutputStream skippedPrefix;

    private long skippedBytes;

    FrameDecoder(Sink sink, ChannelOptions options) {
        this.sink = sink;
        this.options = options;
    }

    /** Gets what is whole. */
    interface Sink {

        /** A message of bytes, which belong to the sink from now on. */
        void message(byte[] bytes);

        /**
         * Keeps memory for a message that is not whole.
         *
         * @param bytes how many it has now; 0 when it is over
         * @return false if there is none; the message is left out then
         */
        boolean reserve(long bytes);

        /**
         * A message was left out, because it is too long or there is no memory for it.
         *
         * @param beginning its first bytes
         * @param bytes how many it had
         */
        void skipped(byte[] beginning, long bytes);

        /** A ping, a pong or a closing frame. */
        void control(int opcode, byte[] payload) throws ProtocolViolation;
    }

    /**
     * Takes bytes.
     *
     * @param from where they begin
     * @param to behind their end
     * @throws ProtocolViolation if they are no frames, or larger ones than allowed
     */
    void take(byte[] bytes, int from, int to) throws ProtocolViolation {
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
        if (data && head.opcode() != Opcode.CONTINUATION && head.opcode() != options.opcode()) {
            throw new ProtocolViolation(CloseCode.UNSUPPORTED, options.wrongTypeReason());
        }
        filled = 0;
        if (data && skippedPrefix == null && head.payload() > options.maxFrame() - partsSize()) {
            startSkipping();
        }
        payload =
                head.payload() == 0 || isSkipping()
                        ? NOTHING
                        : new byte[(int) Math.min(head.payload(), UNRESERVED_BYTES)];
    }

    /** Whether more has to come of a message. */
    boolean isWithinMessage() {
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

    /* Keeps no more than the beginning of the message under way. */
    private void startSkipping() {
        ByteArrayOutputStream beginning = new ByteArrayOutputStream();
        ByteArrayOutputStream before = parts;
        byte[] some = payload;
        skippedPrefix = beginning;
        skippedBytes = partsSize();
        parts = null;
        payload = NOTHING;
        if (before != null) {
            byte[] all = before.toByteArray();
            beginning.write(all, 0, Math.min(all.length, PREFIX_BYTES));
        }
        keepPrefix(some, 0, (int) filled, 0);
        release();
    }

    private void skip(byte[] bytes, int from, int count) {
        keepPrefix(bytes, from, count, filled);
    }

    private void keepPrefix(byte[] bytes, int from, int count, long place) {
        ByteArrayOutputStream beginning = Objects.requireNonNull(skippedPrefix);
        for (int i = 0; i < count && beginning.size() < PREFIX_BYTES; i++) {
            beginning.write(bytes[from + i] ^ Mask.keyAfter(head.key(), place + i));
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
        ByteArrayOutputStream beginning = skippedPrefix;
        if (beginning != null) {
            skippedBytes += head.payload();
            if (head.isLast()) {
                skippedPrefix = null;
                sink.skipped(beginning.toByteArray(), skippedBytes);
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
