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
    static final int CREDIT = 256 << 10;

    /** How much of a message that is left out is kept, to see what it was. */
    static final int BEGINNING = 4 << 10;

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
    private boolean held;

    /** The beginning of a message that is left out; null if none is. */
    private @Nullable ByteArrayOutputStream left;

    private long leftBytes;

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
        boolean holds(long bytes);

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
                begin();
            }
            int more = (int) Math.min(to - at, head.payload() - filled);
            if (isLeftOut() || !hasRoom(filled + more)) {
                leave(bytes, at, more);
            } else {
                System.arraycopy(bytes, at, payload, (int) filled, more);
            }
            filled += more;
            at += more;
            if (filled == head.payload()) {
                whole();
                head.next();
            }
        }
    }

    private void begin() throws ProtocolViolation {
        boolean data = !Opcode.isControl(head.opcode());
        if (data && head.opcode() != Opcode.CONTINUATION && head.opcode() != options.opcode()) {
            throw new ProtocolViolation(CloseCode.UNSUPPORTED, options.wrongTypeReason());
        }
        filled = 0;
        if (data && left == null && head.payload() > options.maxFrame() - partsSize()) {
            leaveOut();
        }
        payload =
                head.payload() == 0 || isLeftOut()
                        ? NOTHING
                        : new byte[(int) Math.min(head.payload(), CREDIT)];
    }

    /** Whether more has to come of a message. */
    boolean isWithin() {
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
        if (!holds((long) partsSize() + larger)) {
            leaveOut();
            return false;
        }
        payload = Arrays.copyOf(payload, larger);
        return true;
    }

    private boolean holds(long bytes) {
        if (bytes <= CREDIT) {
            return true;
        }
        held = true;
        return sink.holds(bytes);
    }

    private void over() {
        if (held) {
            held = false;
            sink.holds(0);
        }
    }

    private boolean isLeftOut() {
        return left != null && !Opcode.isControl(head.opcode());
    }

    /* Keeps no more than the beginning of the message under way. */
    private void leaveOut() {
        ByteArrayOutputStream beginning = new ByteArrayOutputStream();
        ByteArrayOutputStream before = parts;
        byte[] some = payload;
        left = beginning;
        leftBytes = partsSize();
        parts = null;
        payload = NOTHING;
        if (before != null) {
            byte[] all = before.toByteArray();
            beginning.write(all, 0, Math.min(all.length, BEGINNING));
        }
        keep(some, 0, (int) filled, 0);
        over();
    }

    private void leave(byte[] bytes, int from, int count) {
        keep(bytes, from, count, filled);
    }

    private void keep(byte[] bytes, int from, int count, long place) {
        ByteArrayOutputStream beginning = Objects.requireNonNull(left);
        for (int i = 0; i < count && beginning.size() < BEGINNING; i++) {
            beginning.write(bytes[from + i] ^ Mask.keyAfter(head.key(), place + i));
        }
    }

    private void whole() throws ProtocolViolation {
        byte[] bytes = payload;
        payload = NOTHING;
        if (Opcode.isControl(head.opcode())) {
            Mask.apply(bytes, 0, bytes.length, head.key());
            sink.control(head.opcode(), bytes);
            return;
        }
        ByteArrayOutputStream beginning = left;
        if (beginning != null) {
            leftBytes += head.payload();
            if (head.isLast()) {
                left = null;
                sink.skipped(beginning.toByteArray(), leftBytes);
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
            over();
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
            over();
        } else if (!holds(all.size())) {
            filled = 0;
            leaveOut();
        }
    }
}
