package io.mpreg.engine.topic.table;

/**
 * Where patterns end, as a number: a leaf, an inner node, or an inner node and the '#' that follows
 * it. Such a '#' has neither an edge nor a leaf, as long as nothing follows it.
 *
 * <p><b>Threads.</b> Without state.
 */
final class PatternEnds {

    private static final int ENDLESS = 1 << 28;

    private PatternEnds() {}

    /** The end of what leads to an inner node and goes on with nothing but a '#'. */
    static int endless(int node) {
        return node | ENDLESS;
    }

    static boolean isEndless(int end) {
        return (end & ENDLESS) != 0;
    }

    static int node(int end) {
        return end & Tree.NODE;
    }
}
