package io.mpreg.wire.bin;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the strings recently received on a connection, which saves decoding them again.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Strings with the same slot evict each
 * other.
 */
public final class StringCache {

    private static final int SLOTS = 64;
    private static final int MAX_LENGTH = 256;
    private static final long MIX = 0x9E3779B97F4A7C15L;
    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    // Entries are immutable, so the slots need no synchronization.
    private final @Nullable Known[] known = new Known[SLOTS];

    private record Known(byte[] utf8, String text) {}

    /** Decodes a range of an array as UTF-8. */
    String decode(byte[] array, int from, int length) {
        if (length > MAX_LENGTH) {
            return BinaryReader.text(array, from, length);
        }
        int slot = slot(array, from, length);
        Known here = known[slot];
        if (here != null
                && here.utf8.length == length
                && Arrays.equals(here.utf8, 0, length, array, from, from + length)) {
            return here.text;
        }
        String text = BinaryReader.text(array, from, length);
        known[slot] = new Known(Arrays.copyOfRange(array, from, from + length), text);
        return text;
    }

    private static int slot(byte[] array, int from, int length) {
        long mixed = length;
        int at = from;
        for (; at + Long.BYTES <= from + length; at += Long.BYTES) {
            mixed = (mixed ^ (long) LONGS.get(array, at)) * MIX;
        }
        for (; at < from + length; at++) {
            mixed = (mixed ^ array[at]) * MIX;
        }
        return (int) (mixed >>> (Long.SIZE - Integer.numberOfTrailingZeros(SLOTS)));
    }
}
