package io.mpreg.wire.ws;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.SecureRandom;

/**
 * Encoder of a client's frames. It masks each payload in place, with a random key, and writes the
 * head before it.
 *
 * <p><b>Not</b> safe for use by several threads.
 */
public final class FrameMasker implements FrameEncoder {

    private static final VarHandle INTS =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int KEYS_BYTES = 1024;

    private final SecureRandom random = new SecureRandom();
    private final byte[] keys = new byte[KEYS_BYTES];
    private int used = KEYS_BYTES;

    @Override
    public ByteBuffer encode(int opcode, byte[] array, int payload) {
        int end = FrameHead.MAX_BYTES + payload;
        int key = nextKey();
        Mask.apply(array, FrameHead.MAX_BYTES, end, key);
        int at = FrameHead.MAX_BYTES - FrameHead.KEY_BYTES;
        INTS.set(array, at, key);
        at = FrameHead.put(array, at, opcode, payload, FrameHead.MASKED);
        return ByteBuffer.wrap(array, at, end - at);
    }

    private int nextKey() {
        if (used == KEYS_BYTES) {
            random.nextBytes(keys);
            used = 0;
        }
        int key = (int) INTS.get(keys, used);
        used += FrameHead.KEY_BYTES;
        return key;
    }
}
