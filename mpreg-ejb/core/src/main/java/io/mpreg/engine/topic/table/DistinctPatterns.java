package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.SegmentKeys;
import io.mpreg.wire.name.TopicGrammar;
import java.util.Arrays;

/**
 * Deduplicates nodes by their pattern, in case a pattern moved and was found at both nodes.
 *
 * <p><b>Threads.</b> Not thread-safe. Allocates nothing once its arrays have grown.
 */
final class DistinctPatterns {

    private static final int SMALLEST = 32;
    private static final int MAX_RETAINED = 1 << 12;

    private final Tree tree;
    private final int[] path = new int[TopicGrammar.MAX_SEGMENTS + 1];
    private final int[] other = new int[TopicGrammar.MAX_SEGMENTS + 1];
    private int[] cells = new int[SMALLEST];

    DistinctPatterns(Tree tree) {
        this.tree = tree;
    }

    /** Empties the set and sizes it for a number of nodes. */
    void clear(int count) {
        if (cells.length < count * 2 || cells.length > MAX_RETAINED) {
            cells = new int[Math.max(SMALLEST, Integer.highestOneBit(count) * 4)];
        } else {
            Arrays.fill(cells, 0);
        }
    }

    /** Adds a node and returns whether its pattern is new. */
    boolean add(int node) {
        int length = tree.path(node, path);
        long hash = 0;
        for (int i = 0; i < length; i++) {
            hash = SegmentKeys.hash(hash ^ path[i]);
        }
        int at = (int) hash & cells.length - 1;
        while (cells[at] != 0) {
            int same = tree.path(cells[at], other);
            if (Arrays.equals(path, 0, length, other, 0, same)) {
                return false;
            }
            at = at + 1 & cells.length - 1;
        }
        cells[at] = node;
        return true;
    }
}
