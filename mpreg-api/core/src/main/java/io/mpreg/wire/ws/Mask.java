package io.mpreg.wire.ws;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * The mask over the payload of a client's frames (RFC 6455, section 5.3). A key is an {@code int}
 * whose lowest byte masks the first byte.
 */
public final class Mask {

    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private Mask() {}

    /** Masks bytes in place, or unmasks them. */
    public static void apply(byte[] array, int from, int to, int key) {
        if (key == 0) {
            return;
        }
        long twice = (key & 0xFFFF_FFFFL) | ((long) key << Integer.SIZE);
        int at = from;
        for (; at <= to - Long.BYTES; at += Long.BYTES) {
            LONGS.set(array, at, (long) LONGS.get(array, at) ^ twice);
        }
        for (long rest = twice; at < to; at++) {
            array[at] ^= (byte) rest;
            rest >>>= Byte.SIZE;
        }
    }

    /** Returns the key rotated for an offset into the payload. */
    public static int keyAfter(int key, long bytes) {
        return Integer.rotateRight(key, Byte.SIZE * (int) (bytes & 3));
    }
}
