package io.mpreg.client.link;

import io.mpreg.wire.ws.CloseCode;
import io.mpreg.wire.ws.CloseFrame;
import io.mpreg.wire.ws.FrameHeadDecoder;
import io.mpreg.wire.ws.Opcode;
import io.mpreg.wire.ws.ProtocolViolation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reader of the frames that a server sends.
 *
 * <p>Not thread-safe.
 */
final class FrameReader {

    private static final int BUFFER_BYTES = 128 * 1024;
    private static final int MAX_INBOUND = 64 * 1024 * 1024;

    private final Sink sink;
    private final FrameHeadDecoder head = FrameHeadDecoder.ofServer();
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream(0);
    private byte[] array = new byte[BUFFER_BYTES];
    private int from;
    private int to;
    private long lastBytes;

    /** The opcode of a message in several frames. */
    private int partsOpcode;

    private @Nullable CloseFrame closing;

    FrameReader(Sink sink) {
        this.sink = sink;
    }

    /** Receiver of messages and pings. */
    interface Sink {

        /** Receives a binary message. The array is reused after the call. */
        void binary(byte[] array, int from, int to);

        void text(byte[] utf8);

        void ping(byte[] payload);
    }

    /** Returns the frame with which the server closed the connection; null if none came. */
    @Nullable CloseFrame closing() {
        return closing;
    }

    /** Returns the reason for the end of input, for logs and error texts. */
    String endReason() {
        CloseFrame frame = closing;
        return frame == null
                ? "the node has cut the connection"
                : "closed by the node with "
                        + frame.code()
                        + (frame.reason().isEmpty() ? "" : ": " + frame.reason());
    }

    /** Processes the bytes that arrived with the handshake response. */
    void begin(byte[] early) throws IOException {
        if (early.length > array.length) {
            throw new ProtocolViolation(
                    CloseCode.TOO_BIG,
                    "more than " + BUFFER_BYTES + " bytes came with the handshake");
        }
        System.arraycopy(early, 0, array, 0, early.length);
        to = early.length;
        frames();
    }

    /**
     * Reads all available bytes.
     *
     * @return false at the end of input
     */
    boolean read(ReadableByteChannel channel) throws IOException {
        int room;
        int read;
        lastBytes = 0;
        do {
            room = array.length - to;
            read = channel.read(ByteBuffer.wrap(array, to, room));
            if (read < 0) {
                return false;
            }
            to += read;
            lastBytes += read;
            if (!frames()) {
                return false;
            }
        } while (read == room);
        return true;
    }

    /** Returns the size of the last read in bytes. */
    long lastBytes() {
        return lastBytes;
    }

    /** Returns whether a frame or message is incomplete. */
    boolean isWithinMessage() {
        return from < to || head.isWithinMessage();
    }

    /* Passes on every complete frame; false after a closing frame. */
    private boolean frames() throws IOException {
        while (closing == null && frame()) {
            // The next one may be complete as well.
        }
        if (from == to) {
            from = 0;
            to = 0;
        } else if (from > array.length / 2) {
            System.arraycopy(array, from, array, 0, to - from);
            to -= from;
            from = 0;
        }
        return closing == null;
    }

    /* Passes on the next frame; false if it is incomplete. */
    private boolean frame() throws IOException {
        from = head.take(array, from, to);
        if (!head.isComplete()) {
            return false;
        }
        long size = head.payload();
        if (size + parts.size() > MAX_INBOUND) {
            throw new ProtocolViolation(
                    CloseCode.TOO_BIG, "a message has more than " + MAX_INBOUND + " bytes");
        }
        if (to - from < size) {
            makeRoom((int) size);
            return false;
        }
        int begin = from;
        from += (int) size;
        head.next();
        take(begin, from);
        return true;
    }

    private void makeRoom(int size) {
        if (array.length - from >= size) {
            return;
        }
        if (size > array.length) {
            array = Arrays.copyOfRange(array, from, from + size + BUFFER_BYTES);
        } else {
            System.arraycopy(array, from, array, 0, to - from);
        }
        to -= from;
        from = 0;
    }

    private void take(int begin, int end) throws IOException {
        int opcode = head.opcode();
        if (Opcode.isControl(opcode)) {
            control(opcode, Arrays.copyOfRange(array, begin, end));
        } else if (opcode != Opcode.CONTINUATION && head.isLast()) {
            message(opcode, array, begin, end);
        } else {
            if (opcode != Opcode.CONTINUATION) {
                partsOpcode = opcode;
            }
            parts.write(array, begin, end - begin);
            if (head.isLast()) {
                byte[] whole = parts.toByteArray();
                parts.reset();
                message(partsOpcode, whole, 0, whole.length);
            }
        }
    }

    private void message(int opcode, byte[] in, int begin, int end) {
        if (opcode == Opcode.BINARY) {
            sink.binary(in, begin, end);
        } else {
            sink.text(Arrays.copyOfRange(in, begin, end));
        }
    }

    private void control(int opcode, byte[] payload) throws IOException {
        if (opcode == Opcode.PING) {
            sink.ping(payload);
        } else if (opcode == Opcode.CLOSE) {
            closing = CloseFrame.decode(payload);
        }
        // Unsolicited pongs are ignored.
    }
}
