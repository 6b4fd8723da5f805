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

    /** A decoder for what clients send. */
    public static FrameHeadDecoder ofClient() {
        return new FrameHeadDecoder(true);
    }

    /** A decoder for what servers send. */
    public static FrameHeadDecoder ofServer() {
        return new FrameHeadDecoder(false);
    }

    /**
     * Takes the bytes that the head lacks, as far as they are there.
     *
     * @return the index behind them
     * @throws ProtocolViolation if no such frame may come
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

    /** True while the end of a frame, or of a message, is still to come. */
    public boolean isWithinMessage() {
        return size > 0 || fragmented;
    }

    /** One of {@link Opcode}. */
    public int opcode() {
        return opcode;
    }

    /** True for the last frame of a message. */
    public boolean isLast() {
        return last;
    }

    /** The number of bytes in the payload. */
    public long payload() {
        return payload;
    }

    /** The key for {@link Mask}; 0 in a server's frame. */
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
        if ((head[1] & FrameHead.MASKED) != 0 != masked) {
            throw violation(
                    masked
                            ? "a client has to mask its frames"
                            : "a server may not mask its frames");
        }
        payload = end == 2 ? head[1] & FrameHead.LENGTH : 0;
        for (int i = 2; i < end; i++) {
            payload = payload << Byte.SIZE | head[i] & 0xFF;
        }
        key = 0;
        for (int i = size - 1; i >= end; i--) {
            key = key << Byte.SIZE | head[i] & 0xFF;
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
