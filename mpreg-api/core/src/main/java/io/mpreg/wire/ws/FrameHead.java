package io.mpreg.wire.ws;

/**
 * Layout of the bytes before a payload (RFC 6455, section 5.2): flags and opcode, length, and the
 * mask key of a client's frame. {@link FrameHeadDecoder} reads it.
 */
public final class FrameHead {

    public static final int MAX_BYTES = 14;

    /** Maximum payload bytes of a control frame. */
    public static final int MAX_CONTROL = 125;

    static final int FINAL = 0x80;
    static final int RESERVED = 0x70;
    static final int OPCODE = 0x0F;
    static final int MASKED = 0x80;
    static final int LENGTH = 0x7F;
    static final int KEY_BYTES = 4;

    /* Values of the short length that announce a longer one. */
    private static final int TWO_BYTES = 126;
    private static final int EIGHT_BYTES = 127;

    private FrameHead() {}

    /** Returns the head of an unfragmented server frame. */
    public static byte[] of(int opcode, int payload) {
        byte[] head = new byte[2 + lengthBytes(payload)];
        put(head, head.length, opcode, payload, 0);
        return head;
    }

    /** Returns the length of the head of a server frame. */
    public static int bytes(int payload) {
        return 2 + lengthBytes(payload);
    }

    /**
     * Writes the head of an unfragmented server frame.
     *
     * @param end the index where the payload begins
     * @return the index of the first byte
     */
    public static int put(byte[] array, int end, int opcode, int payload) {
        return put(array, end, opcode, payload, 0);
    }

    /* Writes backwards, without the key. */
    static int put(byte[] array, int end, int opcode, int payload, int masked) {
        int at = end;
        int bytes = lengthBytes(payload);
        for (int i = 0; i < bytes; i++) {
            array[--at] = (byte) ((long) payload >>> (Byte.SIZE * i));
        }
        int first = bytes == 0 ? payload : bytes == Short.BYTES ? TWO_BYTES : EIGHT_BYTES;
        array[--at] = (byte) (masked | first);
        array[--at] = (byte) (FINAL | opcode);
        return at;
    }

    private static int lengthBytes(int payload) {
        return payload < TWO_BYTES ? 0 : payload < (1 << Short.SIZE) ? Short.BYTES : Long.BYTES;
    }

    /*
     * Derives the length of a head from its second byte.
     */
    static int bytes(byte second) {
        int length = second & LENGTH;
        int more = length < TWO_BYTES ? 0 : length == TWO_BYTES ? Short.BYTES : Long.BYTES;
        return 2 + more + ((second & MASKED) == 0 ? 0 : KEY_BYTES);
    }
}
