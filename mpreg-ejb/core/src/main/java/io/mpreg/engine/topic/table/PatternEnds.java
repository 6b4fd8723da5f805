package io.mpreg.engine.topic.table;

/**
 * Encodes the end of a pattern as an int: a leaf, an inner node, or an inner node plus a trailing
 * '#'. A trailing '#' has neither an edge nor a leaf.
 */
final class PatternEnds {

    private static final int TRAILING_HASH = 1 << 28;

    private PatternEnds() {}

    /** Returns the end for an inner node followed by a trailing '#'. */
    static int trailingHash(int node) {
        return node | TRAILING_HASH;
    }

    static boolean isTrailingHash(int end) {
        return (end & TRAILING_HASH) != 0;
    }

    static int node(int end) {
        return end & Tree.NODE;
    }
}
