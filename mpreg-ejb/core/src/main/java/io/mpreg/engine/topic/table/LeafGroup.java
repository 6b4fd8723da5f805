package io.mpreg.engine.topic.table;

import io.mpreg.wire.name.TopicGrammar;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Builds the adjacent leaves at the end of one edge. It collects them first, then writes records as
 * wide as they need.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class LeafGroup {

    private final Tree tree;
    private final NodeSlab nodes;

    private final int[] rest = new int[NodeSlab.MAX_TAIL];

    /** The segments that lead to the leaves, followed by the tail of one leaf. */
    private final int[] path = new int[TopicGrammar.MAX_SEGMENTS + NodeSlab.MAX_TAIL + 1];

    private final int[][] tails = new int[NodeSlab.MAX_GROUP][NodeSlab.MAX_TAIL];
    private final int[] lengths = new int[NodeSlab.MAX_GROUP];
    private final @Nullable Object[] values = new Object[NodeSlab.MAX_GROUP];

    private int count;
    private int parent;
    private int depth;

    /** The bitwise OR of all segment ids, and the length of the longest tail. */
    private int numbers;

    private int longest;

    LeafGroup(Tree tree) {
        this.tree = tree;
        this.nodes = tree.nodes;
    }

    /** Starts an empty group for an edge. */
    void begin(int parent, int segment) {
        this.parent = parent;
        depth = tree.path(parent, path);
        path[depth++] = segment;
        count = 0;
        numbers = 0;
        for (int i = 0; i < depth; i++) {
            numbers |= path[i];
        }
        longest = 0;
    }

    /** Adds a group of leaves unchanged. */
    void addAll(int leaves) {
        int first = leaves & Tree.NODE;
        for (int leaf = first; leaf < first + Tree.count(leaves); leaf++) {
            add(leaf);
        }
    }

    /** Adds a leaf unchanged. */
    void add(int leaf) {
        move(leaf, rest, 0, nodes.tail(leaf, rest, 0));
    }

    /** Adds the pattern of an end, with a new tail. */
    void move(int end, int[] path, int from, int to) {
        Object stored = nodes.stored(end);
        if (stored == null) {
            throw new IllegalStateException("nothing is stored at node " + PatternEnds.node(end));
        }
        add(path, from, to, stored);
    }

    /** Adds a pattern whose tail is a range of a path. */
    void add(int[] path, int from, int to, Object stored) {
        int length = to - from;
        System.arraycopy(path, from, tails[count], 0, length);
        for (int i = from; i < to; i++) {
            numbers |= path[i];
        }
        longest = Math.max(longest, length);
        lengths[count] = length;
        values[count++] = stored;
    }

    /** Writes the leaves, still unlinked, and returns a reference to them. */
    int write() {
        int first = nodes.leaves(count, numbers, depth + longest);
        for (int i = 0; i < count; i++) {
            Object stored = values[i];
            if (stored != null) {
                System.arraycopy(tails[i], 0, path, depth, lengths[i]);
                nodes.leaf(first + i, parent, path, depth, depth + lengths[i], stored);
            }
        }
        Arrays.fill(values, 0, count, null);
        return Tree.leaves(first, count);
    }
}
