package io.mpreg.wire.ws;

/** Kinds of frames (RFC 6455, section 5.2). */
public final class Opcode {

    public static final int CONTINUATION = 0;
    public static final int TEXT = 1;
    public static final int BINARY = 2;
    public static final int CLOSE = 8;
    public static final int PING = 9;
    public static final int PONG = 10;

    private Opcode() {}

    /** Returns whether the opcode is ping, pong or close. These may occur between fragments. */
    public static boolean isControl(int opcode) {
        return opcode >= CLOSE;
    }
}
