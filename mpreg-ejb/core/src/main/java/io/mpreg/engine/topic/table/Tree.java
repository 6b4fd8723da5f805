package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.SegmentKeys;
import io.mpreg.engine.topic.TopicName;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The trie behind a table: nodes, edges, segment ids and their reclamation.
 *
 * <p><b>Threads.</b> One {@link TreeEditor} changes it while any number of searches read it.
 */
final class Tree {

    static final int ROOT = 1;

    /** Flag of a reference to the first of a group of leaves with consecutive ids. */
    static final int LEAF = 1 << 26;

    static final int NODE = LEAF - 1;

    /** The offset of the leaf count minus one, in a reference outside a slot. */
    private static final int MORE = 28;

    /** A retired item is an id, a count minus one, and these flags. */
    private static final int PURGE = 1;

    private static final int SEGMENT = 2;
    private static final int SEVERAL = 2;
    private static final int ID = 5;

    /** Up to this many children, a removal recomputes the node's mask. */
    private static final int FEW = 8;

    final NodeSlab nodes = new NodeSlab();
    final SegmentTable segments = new SegmentTable();
    final SlotTable edges = new SlotTable(this::edgeTo, true);
    final EpochReclaimer epochs = new EpochReclaimer(this::reclaim);
    final LevelCompression levels = new LevelCompression();

    /** Odd during a change. */
    private volatile int version;

    /** Unlinked nodes that are not reclaimed yet. */
    private final BitSet retired = new BitSet();

    Tree() {
        nodes.inner(0, 0, SlotTable.mark(SegmentKeys.SEED));
    }

    /**
     * Returns the mark of an edge. It depends only on the path from the root, so a search can
     * compute it before it knows the nodes.
     */
    private long edge(int node, long key) {
        return SlotTable.mark(nodes.mark(node), key);
    }

    /** Returns the mark of the edge to a node. */
    private long edgeTo(int reference) {
        int node = reference & NODE;
        if (!isLeaf(reference)) {
            return nodes.mark(node);
        }
        return edge(nodes.parent(node), segments.key(nodes.segment(node)));
    }

    /** Encodes a reference to adjacent leaves. */
    static int leaves(int first, int count) {
        return first | LEAF | (count - 1) << MORE;
    }

    static boolean isLeaf(int reference) {
        return (reference & LEAF) != 0;
    }

    /** Returns the number of nodes in a reference. */
    static int count(int reference) {
        return (reference >>> MORE) + 1;
    }

    /** Returns a reference to the child node or leaves, or 0. */
    int child(int node, int segment) {
        long mark = edge(node, segments.key(segment));
        long[] part = edges.part(mark);
        for (int at = SlotTable.place(part, mark); ; at = SlotTable.next(part, at)) {
            long slot = SlotTable.slot(part, at);
            if (slot == SlotTable.EMPTY) {
                return 0;
            }
            int id = SlotTable.id(slot);
            if (SlotTable.tagged(slot, mark) && leads(node, segment, id & NODE)) {
                return isLeaf(id) ? leaves(id & NODE, EdgeHints.leaves(SlotTable.hint(slot))) : id;
            }
        }
    }

    /**
     * Returns whether a path without '#' leads from the root to a node, or to a leaf's edge.
     *
     * @param taken the number of consumed segments
     * @param stars the segments consumed by '*' as bits, the first lowest
     */
    boolean leads(TopicName topic, int taken, int stars, int node) {
        int at = node;
        for (int i = taken - 1; i >= 0; i--) {
            if (at == ROOT) {
                return false;
            }
            int[] chunk = nodes.chunk(at);
            int base = NodeSlab.base(at);
            int segment = NodeSlab.segment(chunk, base, at);
            boolean same =
                    (stars >>> i & 1) == 0
                            ? segments.is(segment, topic, i)
                            : segment == SegmentTable.STAR;
            if (!same) {
                return false;
            }
            at = NodeSlab.parent(chunk, base);
        }
        return at == ROOT;
    }

    private boolean leads(int node, int segment, int child) {
        return nodes.parent(child) == node && nodes.segment(child) == segment;
    }

    /** Creates an unlinked inner node. */
    int inner(int parent, int segment) {
        return nodes.inner(parent, segment, edge(parent, segments.key(segment)));
    }

    /** Returns the {@linkplain LevelCompression shape} of the edge to an inner node, or 0. */
    private int shape(int node) {
        if (node == ROOT) {
            return LevelCompression.ROOT;
        }
        int parent = nodes.parent(node);
        int before = nodes.parent(parent);
        boolean near = parent == ROOT || before == ROOT || nodes.parent(before) == ROOT;
        return near ? LevelCompression.shape(shape(parent), nodes.segment(node)) : 0;
    }

    /** Returns whether a search may start below a node. */
    boolean isPassed(int node) {
        return LevelCompression.isPassed(shape(node));
    }

    private boolean stops(int reference) {
        return isLeaf(reference) || EdgeHints.stops(nodes.mask(reference & NODE));
    }

    /** Adds an edge to an unlinked child. */
    void link(int node, int segment, int child) {
        levels.link(LevelCompression.shape(shape(node), segment), stops(child));
        nodes.position(child & NODE, nodes.children(node).add(child));
        edges.add(edge(node, segments.key(segment)), child & SlotTable.IDS - 1, hint(child));
        mask(node, nodes.mask(node) | bit(segment));
    }

    /** Changes the target of an edge. */
    void relink(int node, int segment, int before, int after) {
        int position = nodes.position(before & NODE);
        nodes.position(after & NODE, position);
        nodes.children(node).set(position, after);
        int shape = LevelCompression.shape(shape(node), segment);
        boolean stopped = stops(before);
        boolean stops = stops(after);
        if (stops && !stopped) {
            levels.stop(shape);
        }
        edges.replace(
                edge(node, segments.key(segment)),
                before & SlotTable.IDS - 1,
                after & SlotTable.IDS - 1,
                hint(after));
        if (stopped && !stops) {
            levels.pass(shape);
        }
    }

    /** Removes an edge. */
    void unlink(int node, int segment, int child) {
        edges.remove(edge(node, segments.key(segment)), child & SlotTable.IDS - 1);
        levels.unlink(LevelCompression.shape(shape(node), segment), stops(child));
        int position = nodes.position(child & NODE);
        Children children = nodes.children(node);
        int instead = children.remove(position);
        if (instead != 0) {
            nodes.position(instead & NODE, position);
        }
        unmark(node, segment, children);
    }

    private int bit(int segment) {
        return 1 << EdgeHints.bit(segments.key(segment));
    }

    /** Cleans the mask where that is cheap: for a wildcard, or when few children are left. */
    private void unmark(int node, int segment, Children children) {
        int mask = nodes.mask(node);
        if (children.count() <= FEW) {
            mask &= EdgeHints.TERMINAL | EdgeHints.TRAILING_HASH;
            for (int i = 0; i < children.count(); i++) {
                mask |= bit(nodes.segment(children.get(i) & NODE));
            }
            mask(node, mask);
        } else if (segment <= SegmentTable.HASH) {
            mask(node, mask & ~bit(segment));
        }
    }

    /** Updates an inner node's mask and the hint in its edge. */
    void mask(int node, int mask) {
        int before = nodes.mask(node);
        if (mask == before) {
            return;
        }
        boolean turns = EdgeHints.stops(mask) != EdgeHints.stops(before) && isLinked(node);
        if (turns && EdgeHints.stops(mask)) {
            levels.stop(shape(node));
        }
        nodes.set(node, NodeSlab.MASK, mask);
        if (node != ROOT) {
            edges.hint(edgeTo(node), node, mask);
        }
        if (turns && EdgeHints.stops(before)) {
            levels.pass(shape(node));
        }
    }

    private boolean isLinked(int node) {
        return node == ROOT || edges.holds(edgeTo(node), node);
    }

    private int hint(int reference) {
        int node = reference & NODE;
        if (!isLeaf(reference)) {
            return nodes.mask(node);
        }
        int count = count(reference);
        int hint = EdgeHints.several(count);
        for (int i = 0; i < count; i++) {
            int head = nodes.get(node + i, NodeSlab.HEAD);
            int rest = NodeSlab.tail(head);
            long first = rest == 0 ? 0 : segments.key(nodes.tail(node + i, 0));
            boolean hashed = (head & NodeSlab.HASHED) != 0;
            hint |=
                    count == 1
                            ? EdgeHints.leaf(rest, hashed, first)
                            : EdgeHints.among(rest, hashed, first);
        }
        return hint;
    }

    /** Copies the segments of an end's pattern and returns their number. */
    int path(int end, int[] into) {
        int node = PatternEnds.node(end);
        int depth = 0;
        for (int at = node; at != ROOT; at = nodes.parent(at)) {
            into[depth++] = nodes.segment(at);
        }
        for (int i = 0, j = depth - 1; i < j; i++, j--) {
            int segment = into[i];
            into[i] = into[j];
            into[j] = segment;
        }
        if (PatternEnds.isTrailingHash(end)) {
            into[depth] = SegmentTable.HASH;
            return depth + 1;
        }
        return nodes.isLeaf(node) ? depth + nodes.tail(node, into, depth) : depth;
    }

    /** Returns whether a pattern ends at this end. */
    boolean ends(int end) {
        int node = PatternEnds.node(end);
        if (!nodes.exists(node) || retired.get(node)) {
            return false;
        }
        if (nodes.isLeaf(node)) {
            return !PatternEnds.isTrailingHash(end);
        }
        int info = nodes.get(node, NodeSlab.INFO);
        return (info
                        & (PatternEnds.isTrailingHash(end)
                                ? NodeSlab.TRAILING_HASH
                                : NodeSlab.TERMINAL))
                != 0;
    }

    /** Returns whether the tree mostly fits into the CPU caches. */
    boolean small() {
        return edges.small();
    }

    int version() {
        return version;
    }

    /** Starts a change. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // There is only one writer.
    void begin() {
        version++;
    }

    /** Completes a change. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // There is only one writer.
    void end() {
        levels.rest();
        version++;
    }

    /** Retires unlinked nodes. */
    void retire(int reference, boolean withEdge) {
        int node = reference & NODE;
        int count = count(reference);
        retired.set(node, node + count);
        if (withEdge && isPassed(nodes.parent(node))) {
            levels.keep();
        }
        epochs.retire(node << ID | (count - 1) << SEVERAL | (withEdge ? PURGE : 0));
    }

    /** Drops a reference to a segment. */
    void release(int segment) {
        if (segments.release(segment)) {
            epochs.retire(segment << ID | SEGMENT);
        }
    }

    private void reclaim(int what) {
        int id = what >>> ID;
        if ((what & SEGMENT) != 0) {
            segments.reclaim(id);
            return;
        }
        if ((what & PURGE) != 0) {
            // The parent was retired too, so the edge stayed for running searches.
            boolean leaf = nodes.isLeaf(id);
            edges.remove(edgeTo(leaf ? id | LEAF : id), leaf ? id | LEAF : id);
            int parent = nodes.parent(id);
            levels.unlink(LevelCompression.shape(shape(parent), nodes.segment(id)), true);
            if (isPassed(parent)) {
                levels.releaseKept();
            }
            // Later searches may have reached the node through a tag collision.
            epochs.keep(what & ~PURGE);
            return;
        }
        int count = (what >>> SEVERAL & 7) + 1;
        retired.clear(id, id + count);
        nodes.reclaim(id, count);
    }

    /** Returns whether the content of an end includes a value. */
    static boolean holds(@Nullable Object stored, Object value) {
        return stored instanceof ValueSet members ? members.contains(value) : value.equals(stored);
    }
}
