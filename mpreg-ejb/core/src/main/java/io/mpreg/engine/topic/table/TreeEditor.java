package io.mpreg.engine.topic.table;

import io.mpreg.wire.name.TopicGrammar;
import java.util.Arrays;

/**
 * Adds patterns to the tree and removes them.
 *
 * <p>The tree's shape depends only on the set of patterns. Up to {@link NodeSlab#MAX_GROUP}
 * patterns with a common prefix become adjacent leaves that hold their remaining segments as tails,
 * unless a tail would be too long. Visible nodes are never rewritten: new nodes replace them with a
 * single store.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class TreeEditor {

    /** The effect of a change. */
    enum Change {
        NOTHING,
        VALUE,
        PATTERN
    }

    private final Tree tree;
    private final NodeSlab nodes;
    private final LeafGroup group;
    private final int[] path = new int[TopicGrammar.MAX_SEGMENTS];
    private final int[] tail = new int[NodeSlab.MAX_TAIL + 1];
    private int length;

    /** The inner nodes that the path goes through, and where it ends. */
    private final int[] way = new int[TopicGrammar.MAX_SEGMENTS + 1];

    private int depth;
    private int end;
    private int found;
    private int live = 1;

    TreeEditor(Tree tree) {
        this.tree = tree;
        this.nodes = tree.nodes;
        this.group = new LeafGroup(tree);
    }

    /** Returns the number of linked nodes, including the root. */
    int live() {
        return live;
    }

    Change add(String pattern, Object value) {
        tree.begin();
        try {
            return insert(pattern, value);
        } finally {
            tree.end();
        }
    }

    Change remove(String pattern, Object value) {
        tree.begin();
        try {
            return delete(pattern, value);
        } finally {
            tree.end();
        }
    }

    private Change insert(String pattern, Object value) {
        length = tree.segments.intern(pattern, path);
        Change change = insert(value);
        if (change != Change.PATTERN) {
            release();
        }
        return change;
    }

    private Change delete(String pattern, Object value) {
        length = tree.segments.find(pattern, path);
        Object there = find() ? nodes.stored(found) : null;
        if (there == null || !Tree.holds(there, value)) {
            return Change.NOTHING;
        }
        if (there instanceof ValueSet members) {
            members.remove(value);
            if (members.size() == 1) {
                nodes.store(found, members.any());
            }
            return Change.VALUE;
        }
        // Segment ids must outlive their last edge.
        prune();
        release();
        return Change.PATTERN;
    }

    private void release() {
        for (int i = 0; i < length; i++) {
            tree.release(path[i]);
        }
    }

    // ---- finding

    /** Follows the path as far as nodes exist, stopping at leaves or before a trailing '#'. */
    private void walk() {
        depth = 0;
        way[0] = Tree.ROOT;
        end = Tree.ROOT;
        while (depth < length && !trailingHash()) {
            end = path[depth] < 0 ? 0 : tree.child(way[depth], path[depth]);
            if (end == 0 || Tree.isLeaf(end)) {
                return;
            }
            way[++depth] = end;
        }
    }

    /** Returns whether only a '#' is left of the path. */
    private boolean trailingHash() {
        return depth == length - 1 && path[depth] == SegmentTable.HASH;
    }

    /** Returns whether the pattern exists, and stores its end in {@code found}. */
    private boolean find() {
        walk();
        if (end == 0) {
            return false;
        }
        if (Tree.isLeaf(end)) {
            found = leaf(end, depth + 1);
            return found != 0;
        }
        found = trailingHash() ? PatternEnds.trailingHash(end) : end;
        return tree.ends(found);
    }

    /** Returns the leaf whose tail is the rest of the path, or 0. */
    private int leaf(int leaves, int at) {
        int first = leaves & Tree.NODE;
        for (int i = 0; i < Tree.count(leaves); i++) {
            int rest = nodes.tail(first + i, tail, 0);
            if (rest == length - at && Arrays.equals(tail, 0, rest, path, at, length)) {
                return first + i;
            }
        }
        return 0;
    }

    // ---- growing

    private Change insert(Object value) {
        if (find()) {
            return store(found, value);
        }
        int rest = length - depth - 1;
        if (end != 0 && Tree.isLeaf(end)) {
            int count = Tree.count(end);
            if (count == NodeSlab.MAX_GROUP || rest > NodeSlab.MAX_TAIL) {
                burst(value);
            } else {
                grow(value);
            }
        } else if (end != 0) {
            storeFirst(found, value);
        } else {
            branch(value);
        }
        for (int i = 0; i <= depth; i++) {
            patterns(way[i], 1);
        }
        return Change.PATTERN;
    }

    /** Creates the nodes for the rest of the path. */
    private void branch(Object value) {
        int at = depth;
        int last = at;
        while (length - last - 1 > NodeSlab.MAX_TAIL) {
            last++;
        }
        int parent = last == at ? way[at] : 0;
        int[] between = new int[last - at];
        for (int i = 0; i < between.length; i++) {
            between[i] = tree.inner(i == 0 ? way[at] : between[i - 1], path[at + i]);
            patterns(between[i], 1);
            live++;
            parent = between[i];
        }
        group.begin(parent, path[last]);
        group.add(path, last + 1, length, value);
        int child = written();
        for (int i = between.length - 1; i >= 0; i--) {
            tree.link(between[i], path[at + i + 1], child);
            child = between[i];
        }
        tree.link(way[at], path[at], child);
    }

    /** Adds the rest of the path to the leaf group where it ends. */
    private void grow(Object value) {
        group.begin(way[depth], path[depth]);
        group.addAll(end);
        group.add(path, depth + 1, length, value);
        replace(written());
    }

    private int written() {
        int leaves = group.write();
        live += Tree.count(leaves);
        return leaves;
    }

    /** Replaces the nodes at the end of the path. */
    private void replace(int after) {
        tree.relink(way[depth], path[depth], end, after);
        drop(end, false);
    }

    /** Turns an overflowing leaf group into an inner node and continues there. */
    private void burst(Object value) {
        int before = end;
        int inner = tree.inner(way[depth], path[depth]);
        move(inner);
        live++;
        int first = before & Tree.NODE;
        int count = Tree.count(before);
        patterns(inner, count);
        for (int i = 0; i < count; i++) {
            int rest = nodes.tail(first + i, tail, 0);
            if (rest == 0) {
                move(first + i, inner);
            } else if (rest == 1 && tail[0] == SegmentTable.HASH) {
                move(first + i, PatternEnds.trailingHash(inner));
            } else if (isFirst(first, i, tail[0])) {
                tree.link(inner, tail[0], gather(inner, first + i, first + count, tail[0]));
            }
        }
        int parent = way[depth];
        int segment = path[depth];
        way[++depth] = inner;
        end = depth < length && !trailingHash() ? tree.child(inner, path[depth]) : inner;
        if (end == 0) {
            branch(value);
        } else if (end == inner) {
            storeFirst(trailingHash() ? PatternEnds.trailingHash(inner) : inner, value);
        } else {
            insertBelow(value);
        }
        tree.relink(parent, segment, before, inner);
        drop(before, false);
    }

    /** Warns searches that start below an inner node that its patterns are moving. */
    private void move(int inner) {
        if (tree.isPassed(inner)) {
            tree.levels.move();
        }
    }

    /** Moves a leaf's pattern to an unlinked inner node. */
    private void move(int leaf, int end) {
        storeFirst(end, stored(leaf));
    }

    /** Adds to a leaf group below an unlinked inner node. */
    private void insertBelow(Object value) {
        int count = Tree.count(end);
        if (count == NodeSlab.MAX_GROUP || length - depth - 1 > NodeSlab.MAX_TAIL) {
            burst(value);
        } else {
            grow(value);
        }
    }

    /** Returns whether no earlier leaf's tail starts with a segment. */
    private boolean isFirst(int first, int index, int segment) {
        for (int i = first; i < first + index; i++) {
            if (begins(i, segment)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a leaf's tail starts with a segment and is not just a trailing '#'. */
    private boolean begins(int leaf, int segment) {
        int rest = NodeSlab.tail(nodes.get(leaf, NodeSlab.HEAD));
        return rest > (segment == SegmentTable.HASH ? 1 : 0) && nodes.tail(leaf, 0) == segment;
    }

    /** Moves the leaves whose tails start with a segment one level down. */
    private int gather(int parent, int from, int to, int segment) {
        group.begin(parent, segment);
        for (int i = from; i < to; i++) {
            if (begins(i, segment)) {
                int rest = nodes.tail(i, tail, 0);
                group.move(i, tail, 1, rest);
            }
        }
        return written();
    }

    /** Stores the first value at an inner node's end. */
    private void storeFirst(int end, Object value) {
        int node = PatternEnds.node(end);
        boolean trailingHash = PatternEnds.isTrailingHash(end);
        int info = nodes.get(node, NodeSlab.INFO);
        nodes.store(end, value);
        nodes.set(
                node,
                NodeSlab.INFO,
                info | (trailingHash ? NodeSlab.TRAILING_HASH : NodeSlab.TERMINAL));
        tree.mask(
                node,
                nodes.mask(node) | (trailingHash ? EdgeHints.TRAILING_HASH : EdgeHints.TERMINAL));
    }

    /** Clears an inner node's end. */
    private void storeNone(int end) {
        int node = PatternEnds.node(end);
        boolean trailingHash = PatternEnds.isTrailingHash(end);
        int info = nodes.get(node, NodeSlab.INFO);
        nodes.set(
                node,
                NodeSlab.INFO,
                info & ~(trailingHash ? NodeSlab.TRAILING_HASH : NodeSlab.TERMINAL));
        tree.mask(
                node,
                nodes.mask(node) & ~(trailingHash ? EdgeHints.TRAILING_HASH : EdgeHints.TERMINAL));
        nodes.store(end, null);
    }

    private Change store(int end, Object value) {
        Object there = stored(end);
        if (there instanceof ValueSet members) {
            return members.add(value) ? Change.VALUE : Change.NOTHING;
        }
        if (there.equals(value)) {
            return Change.NOTHING;
        }
        ValueSet members = new ValueSet();
        members.add(there);
        members.add(value);
        nodes.store(end, members);
        return Change.VALUE;
    }

    private Object stored(int end) {
        Object stored = nodes.stored(end);
        if (stored == null) {
            throw new IllegalStateException("nothing is stored at node " + PatternEnds.node(end));
        }
        return stored;
    }

    private void patterns(int inner, int more) {
        nodes.set(inner, NodeSlab.PATTERNS, nodes.get(inner, NodeSlab.PATTERNS) + more);
    }

    // ---- shrinking

    /** Removes the pattern that {@link #find} found. */
    private void prune() {
        for (int i = 0; i <= depth; i++) {
            patterns(way[i], -1);
        }
        if (!Tree.isLeaf(end)) {
            storeNone(found);
        } else if (Tree.count(end) == 1) {
            tree.unlink(way[depth], path[depth], end);
            drop(end, false);
        } else {
            replace(without(end, found));
        }
        tidy();
    }

    /** Copies a leaf group without one leaf. */
    private int without(int before, int leaf) {
        group.begin(way[depth], path[depth]);
        int first = before & Tree.NODE;
        for (int i = first; i < first + Tree.count(before); i++) {
            if (i != leaf) {
                group.add(i);
            }
        }
        return written();
    }

    /** Restores the canonical shape along the path after a removal. */
    private void tidy() {
        for (int i = depth; i > 0; i--) {
            int node = way[i];
            int count = nodes.get(node, NodeSlab.PATTERNS);
            if (count == 0) {
                tree.unlink(way[i - 1], path[i - 1], node);
                drop(node, false);
            } else if (count <= NodeSlab.MAX_GROUP && areShort(nodes.children(node))) {
                merge(way[i - 1], path[i - 1], node);
            } else {
                return;
            }
        }
    }

    /** Returns whether all children are leaves whose tails can grow. */
    private boolean areShort(Children children) {
        for (int i = 0; i < children.count(); i++) {
            int child = children.get(i);
            if (!Tree.isLeaf(child)) {
                return false;
            }
            int first = child & Tree.NODE;
            for (int leaf = first; leaf < first + Tree.count(child); leaf++) {
                if (NodeSlab.tail(nodes.get(leaf, NodeSlab.HEAD)) == NodeSlab.MAX_TAIL) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Replaces an inner node and its children with leaves. */
    private void merge(int parent, int segment, int node) {
        move(node);
        group.begin(parent, segment);
        if (tree.ends(node)) {
            group.move(node, tail, 0, 0);
        }
        int trailingHash = PatternEnds.trailingHash(node);
        if (tree.ends(trailingHash)) {
            tail[0] = SegmentTable.HASH;
            group.move(trailingHash, tail, 0, 1);
        }
        Children children = nodes.children(node);
        for (int i = 0; i < children.count(); i++) {
            int child = children.get(i);
            int from = child & Tree.NODE;
            for (int leaf = from; leaf < from + Tree.count(child); leaf++) {
                tail[0] = nodes.segment(leaf);
                int rest = 1 + nodes.tail(leaf, tail, 1);
                group.move(leaf, tail, 0, rest);
            }
        }
        tree.relink(parent, segment, node, written());
        for (int i = 0; i < children.count(); i++) {
            drop(children.get(i), true);
        }
        drop(node, false);
    }

    private void drop(int reference, boolean withEdge) {
        live -= Tree.count(reference);
        tree.retire(reference, withEdge);
    }
}
