package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.SegmentKeys;
import io.mpreg.engine.topic.TopicName;

/**
 * Lets a search start a few levels below the root (Nilsson and Karlsson, IP-Address Lookup Using
 * LC-Tries, 1999).
 *
 * <p>The shape of an edge near the root says which segments on its path are '*'. Shapes are
 * numbered like a binary heap: 1 is the root, a literal leads from s to 2s, and '*' to 2s + 1. An
 * edge's mark depends only on its path, so a search can compute the marks of all shapes directly.
 * It starts with all shapes at one depth, plus the stops above: leaves, nodes where a pattern ends,
 * and nodes followed by '#'.
 *
 * <p>Searches start at the root while patterns move between levels or stale edges are kept for
 * readers. A search that started earlier notices the changed version.
 *
 * <p><b>Threads.</b> One writer at a time; any number of concurrent readers.
 */
final class LevelCompression {

    /** The shape of the root. */
    static final int ROOT = 1;

    /** The maximum number of skipped levels. */
    private static final int DEEPEST = 3;

    /** The number of shapes. */
    static final int SHAPES = 2 << DEEPEST;

    /** The maximum number of start edges; more cost more than they save. */
    private static final int MAX_START_EDGES = 8;

    /** The bit offset of the depth in {@link #chosen}. */
    private static final int DEPTH = 16;

    private final int[] edges = new int[SHAPES];
    private final int[] stops = new int[SHAPES];
    private int kept;
    private boolean moving;
    private int version;

    /** The last published result of {@link #chosen}. */
    private int published = chosen();

    private volatile SearchStart start = at(published);

    // ---- reading

    /** Returns the starting point for a new search. */
    SearchStart start() {
        return start;
    }

    /** Returns the number of segments in a shape. */
    static int taken(int shape) {
        return Integer.SIZE - 1 - Integer.numberOfLeadingZeros(shape);
    }

    /** Returns the '*' segments of a shape as bits, the first segment lowest. */
    static int stars(int shape) {
        return Integer.reverse(shape) >>> -taken(shape);
    }

    /** Returns whether a shape's first segment is '*'. */
    static boolean beginsWithStar(int shape) {
        return (shape >>> (taken(shape) - 1) & 1) != 0;
    }

    /** Returns whether a search from this start can have neither missed nor repeated a pattern. */
    boolean unmoved(SearchStart begun) {
        return begun.depth() == 0 || start.version() == begun.version();
    }

    /** Computes the marks of all shapes for the first segments of a topic. */
    static void marks(long root, TopicName topic, int segments, long[] marks) {
        marks[ROOT] = root;
        long key = topic.key(0);
        branch(marks, ROOT, key);
        if (segments > 1) {
            key = topic.key(1);
            branch(marks, 2, key);
            branch(marks, 3, key);
        }
        if (segments > 2) {
            key = topic.key(2);
            branch(marks, 4, key);
            branch(marks, 5, key);
            branch(marks, 6, key);
            branch(marks, 7, key);
        }
    }

    private static void branch(long[] marks, int shape, long key) {
        long mark = marks[shape];
        marks[2 * shape] = SlotTable.mark(mark, key);
        marks[2 * shape + 1] = SlotTable.mark(mark, SegmentKeys.STAR);
    }

    // ---- writing

    /** Returns an edge's shape; 0 if it is too deep, is '#', or its parent has none. */
    static int shape(int before, int segment) {
        int shape = before * 2 + (segment == SegmentTable.STAR ? 1 : 0);
        return before == 0 || segment == SegmentTable.HASH || shape >= SHAPES ? 0 : shape;
    }

    /** Returns whether searches may skip the nodes of a shape. */
    static boolean isPassed(int shape) {
        return shape > 0 && shape < SHAPES / 2;
    }

    /** Counts an edge. Call this before the edge exists. */
    void link(int shape, boolean stop) {
        count(edges, shape, 1);
        count(stops, shape, stop ? 1 : 0);
    }

    /** Uncounts a removed edge. */
    void unlink(int shape, boolean stop) {
        count(edges, shape, -1);
        count(stops, shape, stop ? -1 : 0);
    }

    /** Counts a stop. Call this before the edge becomes one. */
    void stop(int shape) {
        count(stops, shape, 1);
    }

    /** Uncounts a stop. */
    void pass(int shape) {
        count(stops, shape, -1);
    }

    /** Announces that patterns will move between levels until {@link #rest}. */
    void move() {
        if (!moving) {
            moving = true;
            version++;
            publish();
        }
    }

    /** Ends a {@link #move}. */
    void rest() {
        if (moving) {
            moving = false;
            publish();
        }
    }

    /** Counts a stale edge that is kept for running searches. */
    void keep() {
        kept++;
    }

    /** Uncounts a stale edge. */
    void releaseKept() {
        kept--;
        publish();
    }

    private void count(int[] counts, int shape, int more) {
        if (shape == 0 || more == 0) {
            return;
        }
        int before = counts[shape];
        counts[shape] = before + more;
        if (before == 0 || before + more == 0) {
            publish();
        }
    }

    private void publish() {
        int now = chosen();
        if (now != published || version != start.version()) {
            published = now;
            start = at(now);
        }
    }

    private SearchStart at(int chosen) {
        return chosen == 0
                ? SearchStart.atRoot(version)
                : SearchStart.below(version, chosen >>> DEPTH, chosen & (1 << DEPTH) - 1);
    }

    /** Returns the packed start depth and shapes; 0 for the root. */
    private int chosen() {
        for (int depth = moving || kept > 0 ? 0 : DEEPEST; depth > 1; depth--) {
            int shapes = shapes(depth);
            if (Integer.bitCount(shapes) <= MAX_START_EDGES) {
                return depth << DEPTH | shapes;
            }
        }
        return 0;
    }

    private int shapes(int depth) {
        int shapes = 0;
        for (int shape = ROOT; shape < 2 << depth; shape++) {
            int there = shape < 1 << depth ? stops[shape] : edges[shape];
            shapes |= there > 0 ? 1 << shape : 0;
        }
        return shapes;
    }
}
