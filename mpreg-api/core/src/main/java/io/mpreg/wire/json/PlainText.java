package io.mpreg.wire.json;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Scans JSON strings for special characters, eight bytes at a time. */
final class PlainText {

    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private PlainText() {}

    /**
     * Returns the index of the first byte that may be a quote, a backslash, a control character or
     * non-ASCII.
     */
    static int skip(byte[] utf8, int from, int to) {
        int at = from;
        for (; at <= to - Long.BYTES; at += Long.BYTES) {
            long found = special((long) LONGS.get(utf8, at));
            if (found != 0) {
                return at + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        return at;
    }

    /** Returns whether there is a question mark. */
    static boolean hasQuestionMark(byte[] utf8) {
        int at = 0;
        for (; at + Long.BYTES <= utf8.length; at += Long.BYTES) {
            long mark = (long) LONGS.get(utf8, at) ^ '?' * ONES;
            if ((mark - ONES & ~mark & HIGH_BITS) != 0) {
                return true;
            }
        }
        for (; at < utf8.length; at++) {
            if (utf8[at] == '?') {
                return true;
            }
        }
        return false;
    }

    /** Returns whether ASCII text has no quote, backslash, control character or question mark. */
    static boolean isAll(byte[] ascii) {
        // A subtraction sets a top bit only at such a character, or behind one.
        long found = 0;
        int words = ascii.length / Long.BYTES;
        for (int i = 0; i < words; i++) {
            long word = (long) LONGS.get(ascii, i * Long.BYTES);
            found |=
                    word - ' ' * ONES
                            | (word ^ '"' * ONES) - ONES
                            | (word ^ '\\' * ONES) - ONES
                            | (word ^ '?' * ONES) - ONES;
        }
        for (int at = words * Long.BYTES; at < ascii.length; at++) {
            byte next = ascii[at];
            if (next < ' ' || next == '"' || next == '\\' || next == '?') {
                return false;
            }
        }
        return (found & HIGH_BITS) == 0;
    }

    /* Sets the top bit of the first special byte, and perhaps of later bytes. */
    private static long special(long word) {
        long quote = word ^ '"' * ONES;
        long slash = word ^ '\\' * ONES;
        return (word | word - ' ' * ONES | quote - ONES | slash - ONES) & HIGH_BITS;
    }
}
