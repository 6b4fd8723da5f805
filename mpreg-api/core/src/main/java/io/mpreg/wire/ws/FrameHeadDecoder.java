package io.mpreg.wire.ws;

/**
 * Decoder of frame heads for one direction of a connection. It checks every frame against RFC 6455:
 * its mask, its flags, its opcode, and its place between the frames around it.
 *
 * <p>Use: {@link #take} bytes until the head {@link #isComplete}, process {@link #payload} bytes,
 * then call {@link #next}.
 *
 * <p><b>Not</b> safe for use by several threads.
 */
public final class FrameHeadDecoder {

    private final boolean masked;
    private final byte[] head = new byte[FrameHead.MAX_BYTES];
    private int size;
    private boolean complete;
    private int opcode;
    private boolean last;
    private long payload;
    private int key;

    /** True between the first and the last frame of a message in several frames. */
    private boolean fragmented;

    private FrameHeadDecoder(boolean masked) {
        this.masked = masked;
    }

    /** Creates a decoder for frames from a client. */
    public static FrameHeadDecoder ofClient() {
        return new FrameHeadDecoder(true);
    }

    /**
     * Creates a decoder for frames without masks: those of a server, and all on the TCP transport.
     */
    public static FrameHeadDecoder ofServer() {
        return new FrameHeadDecoder(false);
    }

    /**
     * Consumes bytes until the head is complete or the input ends.
     *
     * @return the index of the first unconsumed byte
     * @throws ProtocolViolation if the frame is not allowed
     */
    public int take(byte[] bytes, int from, int to) throws ProtocolViolation {
        int at = from;
        while (!complete && at < to) {
            head[size++] = bytes[at++];
            if (size >= 2 && size == FrameHead.bytes(head[1])) {
                decode();
            }
        }
        return at;
    }

    /** Begins the next frame. */
    public void next() {
        complete = false;
        size = 0;
    }

    public boolean isComplete() {
        return complete;
    }

    /** Returns whether a frame or a fragmented message is incomplete. */
    public boolean isWithinMessage() {
        return size > 0 || fragmented;
    }

    /** Returns the frame's {@link Opcode}. */
    public int opcode() {
        return opcode;
    }

    /** Returns whether this is the last frame of its message. */
    public boolean isLast() {
        return last;
    }

    /** Returns the payload length in bytes. */
    public long payload() {
        return payload;
    }

    /** Returns the key for {@link Mask}, or 0 for a server frame. */
    public int key() {
        return key;
    }

    private void decode() throws ProtocolViolation {
        opcode = head[0] & FrameHead.OPCODE;
        last = (head[0] & FrameHead.FINAL) != 0;
        int end = masked ? size - FrameHead.KEY_BYTES : size;
        if ((head[0] & FrameHead.RESERVED) != 0) {
            throw violation("a frame uses an extension, and none was agreed upon");
        }
        if (((head[1] & FrameHead.MASKED) != 0) != masked) {
            throw violation(
                    masked
                            ? "a client has to mask its frames"
                            : "only a WebSocket client may mask its frames");
        }
        payload = end == 2 ? head[1] & FrameHead.LENGTH : 0;
        for (int i = 2; i < end; i++) {
            payload = (payload << Byte.SIZE) | (head[i] & 0xFF);
        }
        key = 0;
        for (int i = size - 1; i >= end; i--) {
            key = (key << Byte.SIZE) | (head[i] & 0xFF);
        }
        check();
        complete = true;
    }

    private void check() throws ProtocolViolation {
        switch (opcode) {
            case Opcode.PING, Opcode.PONG, Opcode.CLOSE -> {
                if (!last || payload < 0 || payload > FrameHead.MAX_CONTROL) {
                    throw violation(
                            "a control frame is in several parts, or longer than "
                                    + FrameHead.MAX_CONTROL
                                    + " bytes");
                }
            }
            case Opcode.CONTINUATION, Opcode.TEXT, Opcode.BINARY -> {
                if (fragmented != (opcode == Opcode.CONTINUATION)) {
                    throw violation(
                            fragmented
                                    ? "a message began before the last one ended"
                                    : "a continuation frame belongs to no message");
                }
                if (payload < 0) {
                    throw violation("a frame has a negative length");
                }
                fragmented = !last;
            }
            default -> throw violation("there is no opcode " + opcode);
        }
    }

    private static ProtocolViolation violation(String reason) {
        return new ProtocolViolation(CloseCode.PROTOCOL_ERROR, reason);
    }
}
