package io.mpreg.engine.topic;

import io.mpreg.wire.name.SegmentMatcher;
import java.util.SplittableRandom;

/**
 * Encodes segments as 64-bit keys, for the topic table.
 *
 * <p>Up to ten plain characters are packed into a positive key. Any other segment has a negative
 * key that does not identify it alone. Up to twenty plain characters are identified together with a
 * positive second key. All other segments have a negative second key and are compared as text. A
 * random seed keeps clients from choosing colliding segments.
 */
public final class SegmentKeys {

    /** The characters that can be packed: all that the grammar allows below 128. */
    private static final String PLAIN =
            "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-:/@%+=*#";

    private static final int RADIX = PLAIN.length() + 1;
    private static final int PACKED = 10;
    private static final byte[] DIGITS = new byte[128];
    private static final long NEGATIVE = 1L << 63;

    /** The second key of a segment that has to be compared as text. */
    static final long TEXT = -1;

    static {
        for (int i = 0; i < PLAIN.length(); i++) {
            DIGITS[PLAIN.charAt(i)] = (byte) (i + 1);
        }
    }

    public static final long STAR = DIGITS['*'];
    public static final long HASH = DIGITS['#'];
    public static final long SEED = new SplittableRandom().nextLong();

    private SegmentKeys() {}

    /** Mixes a key over all 64 bits. */
    public static long hash(long key) {
        long h = key * 0x9E3779B97F4A7C15L;
        h = (h ^ h >>> 32) * 0xD6E8FEB86659FD93L;
        return h ^ h >>> 32;
    }

    /** Writes the keys of a text's segments into a large enough array and returns their number. */
    public static int of(String text, long[] into) {
        int length = text.length();
        int count = 0;
        int words = 0;
        int size = 0;
        long word = 0;
        long hash = SEED;
        int plain = 1;
        for (int i = 0; i <= length; i++) {
            int c = i < length ? text.charAt(i) : '.';
            if (c == '.') {
                into[count++] = words == 0 && plain != 0 ? word : key(hash, word, words, plain);
                words = 0;
                size = 0;
                word = 0;
                hash = SEED;
                plain = 1;
                continue;
            }
            if (size == PACKED) {
                hash = words++ == 0 ? word : hash(hash ^ word);
                size = 0;
                word = 0;
            }
            int digit = digit(c);
            plain = digit == 0 ? 0 : plain;
            word = word * RADIX + (digit == 0 ? c : digit);
            size++;
        }
        return count;
    }

    /** With two words, {@code hash} holds the first word. */
    private static long key(long hash, long word, int words, int plain) {
        if (words == 1 && plain != 0) {
            return NEGATIVE | hash + mask(word);
        }
        return NEGATIVE | hash(hash ^ word ^ SEED);
    }

    private static long mask(long second) {
        return hash(second ^ SEED);
    }

    private static int digit(int c) {
        return c < DIGITS.length ? DIGITS[c] : 0;
    }

    /** Returns the second key of the segment at an offset, whose first key is negative. */
    public static long second(String text, int from) {
        int end = SegmentMatcher.end(text, from);
        if (end - from > PACKED * 2) {
            return TEXT;
        }
        long word = 0;
        for (int i = from; i < end; i++) {
            int digit = digit(text.charAt(i));
            if (digit == 0) {
                return TEXT;
            }
            word = i < from + PACKED ? 0 : word * RADIX + digit;
        }
        return word;
    }
}
