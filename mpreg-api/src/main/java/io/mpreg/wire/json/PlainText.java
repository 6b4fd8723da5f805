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
        while (at + Long.BYTES <= to) {
            if (isSpecial((long) LONGS.get(utf8, at))) {
                return at;
            }
            at += Long.BYTES;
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

    /** Returns whether there is no quote, backslash, control character or question mark. */
    static boolean isAll(byte[] utf8) {
        int at = 0;
        for (; at + Long.BYTES <= utf8.length; at += Long.BYTES) {
            long word = (long) LONGS.get(utf8, at);
            long mark = word ^ '?' * ONES;
            if ((special(word) | (mark - ONES & ~mark & HIGH_BITS)) != 0) {
                return false;
            }
        }
        for (; at < utf8.length; at++) {
            byte next = utf8[at];
            if ((next >= 0 && next < ' ') || next == '"' || next == '\\' || next == '?') {
                return false;
            }
        }
        return true;
    }

    private static boolean isSpecial(long word) {
        long quote = word ^ '"' * ONES;
        long slash = word ^ '\\' * ONES;
        return ((word | word - ' ' * ONES | quote - ONES | slash - ONES) & HIGH_BITS) != 0;
    }

    /*
     * Sets the top bits of quotes, backslashes and control characters; later bytes may be false positives.
     */
    private static long special(long word) {
        long quote = word ^ '"' * ONES;
        long slash = word ^ '\\' * ONES;
        // Fast path: in plain ASCII none of the subtractions borrows.
        if (((word | word - ' ' * ONES | quote - ONES | slash - ONES) & HIGH_BITS) == 0) {
            return 0;
        }
        return ((word - ' ' * ONES & ~word) | (quote - ONES & ~quote) | (slash - ONES & ~slash))
                & HIGH_BITS;
    }
}
