package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.SegmentKeys;
import io.mpreg.engine.topic.TopicName;

/**
 * The summary of an edge's target that is stored in its slot, so that most searches need not read
 * the nodes.
 *
 * <pre>
 * inner   21 TERMINAL, 20 '#' child, 19 '*' child, 18 TRAILING_HASH, 17-0 literal children
 * leaf    21-20 zero, 19 HASHED, 18-16 tail length, 15-0 trait of the first tail segment, or 0
 * leaves  21-20 count - 1, 19-16 tail lengths, 15-0 a bit for each first tail segment
 * </pre>
 *
 * <p>Bits of removed literal children may remain. A leaf group has one bit each for tails of zero,
 * one, two, and more segments.
 */
final class EdgeHints {

    /** Flags of an inner node: a pattern ends here, or here with a trailing '#'. */
    static final int TERMINAL = 1 << 21;

    static final int TRAILING_HASH = 1 << 18;

    private static final int LITERALS = 18;
    private static final int STAR = 19;
    private static final int HASH = 20;
    private static final int MORE = 20;
    private static final int HASHED = 1 << 19;
    private static final int TAIL = 16;

    /** The mask of a trait, which is a fingerprint of a key. */
    private static final int TRAIT = (1 << TAIL) - 1;

    private static final int LONG = 3;
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private EdgeHints() {}

    /** Returns the bit, 0 to 20, for a child with this key. */
    static int bit(long key) {
        if (key == SegmentKeys.STAR) {
            return STAR;
        }
        return key == SegmentKeys.HASH ? HASH : literal(key);
    }

    /** Returns the bit for a literal key. */
    static int literal(long key) {
        return (int) ((((key * SPREAD) >>> 32) * LITERALS) >>> 32);
    }

    /** Returns 1 if a child with this bit may exist, else 0. */
    static int has(int hint, int bit) {
        return hint >>> bit & 1;
    }

    static int hasStar(int hint) {
        return has(hint, STAR);
    }

    static int hasHash(int hint) {
        return has(hint, HASH);
    }

    /** Returns whether a pattern ends at an inner node or a '#' follows it. */
    static boolean stops(int hint) {
        return (hint & (1 << HASH | TRAILING_HASH | TERMINAL)) != 0;
    }

    /** Returns whether a '#' follows an inner node. */
    static boolean followedByHash(int hint) {
        return (hint & (1 << HASH | TRAILING_HASH)) != 0;
    }

    /**
     * Returns the hint of a single leaf.
     *
     * @param first the key of its first tail segment; 0 for an empty tail
     */
    static int leaf(int tail, boolean hashed, long first) {
        return (hashed ? HASHED : 0) | tail << TAIL | (literalKey(first) ? trait(first) : 0);
    }

    /** Returns one leaf's bits in the hint of a group. */
    static int among(int tail, boolean hashed, long first) {
        int lengths = hashed ? 15 : 1 << Math.min(tail, LONG);
        int firsts = literalKey(first) ? 1 << spread(first) : first == 0 ? 0 : TRAIT;
        return lengths << TAIL | firsts;
    }

    /** Returns the bits for the size of a group. */
    static int several(int leaves) {
        return (leaves - 1) << MORE;
    }

    /** Returns the number of leaves. */
    static int leaves(int hint) {
        return (hint >>> MORE) + 1;
    }

    private static boolean literalKey(long key) {
        return key != 0 && key != SegmentKeys.STAR && key != SegmentKeys.HASH;
    }

    /** Returns whether any leaf's tail may match the rest of a topic. */
    static boolean mayEnd(int hint, TopicName topic, int at) {
        int rest = topic.segments() - at;
        if (hint >>> MORE != 0) {
            return (hint >>> (TAIL + Math.min(rest, LONG)) & 1) != 0
                    && (rest == 0 || (hint >>> spread(topic.key(at)) & 1) != 0);
        }
        if ((hint & HASHED) == 0 && hint >>> TAIL != rest) {
            return false;
        }
        int trait = hint & TRAIT;
        return trait == 0 || (rest > 0 && trait == trait(topic.key(at)));
    }

    /** Returns an odd fingerprint of a key. */
    static int trait(long key) {
        return ((int) ((key * SPREAD) >>> 40) & TRAIT) | 1;
    }

    private static int spread(long key) {
        return (int) ((key * SPREAD) >>> 40) & TAIL - 1;
    }
}
