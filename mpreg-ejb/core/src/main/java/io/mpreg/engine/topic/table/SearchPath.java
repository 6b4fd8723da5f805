package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.TopicName;
import java.util.Arrays;

/**
 * The edges that a search has reached, each linked to its predecessor. It is both the work queue
 * and the path for verifying a result.
 *
 * <pre>
 * link     63 ... 32         31 ... 12   11       10      9 ... 4   3       2       1, 0
 *          the edge before   stars       PASSED   FIRST   taken     AGAIN   BELOW   kind
 * </pre>
 *
 * <p>A search follows an edge as soon as its tag matches, and verifies the path only at a result.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class SearchPath {

    /** The kind of an edge. */
    static final int KIND = 3;

    static final int LITERAL = 0;
    static final int STAR = 1;
    static final int HASH = 2;

    /** Flag: the edge is a '#' edge or lies below one. */
    static final int BELOW = 1 << 2;

    /** Flag: a '#' edge is followed again, for one more segment. */
    private static final int AGAIN = 1 << 3;

    /** Flag: the search started at this edge, so its predecessor is unknown. */
    private static final int FIRST = 1 << 10;

    /** Flag: the literal and '*' children need no visit, because the search started below them. */
    static final int PASSED = 1 << 11;

    /** The offset of the bits for the leading segments that '*' consumed. */
    private static final int STARS = 12;

    private static final int ALL_STARS = -1 << STARS;

    /** The bits that the following edges inherit. */
    private static final int INHERITED = ALL_STARS | BELOW;

    private static final int TAKEN = 4;
    private static final int MAX_TAKEN = (1 << 6) - 1;
    private static final int ORIGIN = 32;

    private static final int SMALL = 64;
    private static final int MAX_RETAINED = 1 << 12;

    private final Tree tree;
    private final NodeSlab nodes;
    private final SegmentTable segments;

    /**
     * The slot, mark and link of each edge. An edge that needs no further visit has the ALIKE flag
     * in its slot.
     */
    long[] slots = new long[SMALL];

    long[] marks = new long[SMALL];
    long[] links = new long[SMALL];

    SearchPath(Tree tree) {
        this.tree = tree;
        this.nodes = tree.nodes;
        this.segments = tree.segments;
    }

    /**
     * Starts at the root.
     *
     * @param passed whether only the root's '#' matters
     */
    void begin(boolean passed) {
        slots[0] = SlotTable.slot(Tree.ROOT, nodes.mask(Tree.ROOT));
        marks[0] = nodes.mark(Tree.ROOT);
        links[0] = link(0, 0, passed ? PASSED : 0);
    }

    /** Returns the link of a start edge. */
    static long first(int shape, boolean passed) {
        int flags = passed ? FIRST | PASSED : FIRST;
        return link(
                0, LevelCompression.taken(shape), LevelCompression.stars(shape) << STARS | flags);
    }

    /** Returns the link of a literal edge that follows an edge. */
    static long onward(int edge, long link) {
        return link(edge, taken(link) + 1, (int) link & INHERITED);
    }

    /** Turns the link of a literal edge into that of its '*' sibling. */
    static long star(long onward, int taken) {
        return onward | STAR | (1L << (STARS + taken) & ALL_STARS & 0xFFFFFFFFL);
    }

    /** Returns the leading segments that '*' consumed as bits, the first lowest. */
    static int stars(long link) {
        return (int) link >>> STARS;
    }

    /**
     * Encodes a link.
     *
     * @param origin the index of the preceding edge
     * @param taken the number of consumed segments, including this edge's
     * @param flags the kind, and possibly {@link #BELOW}
     */
    static long link(int origin, int taken, int flags) {
        return (long) origin << ORIGIN | ((taken << TAKEN | flags) & 0xFFFFFFFFL);
    }

    /** Returns the link of the same '#' edge for the next segment. */
    static long again(long link) {
        return (link | AGAIN) + (1 << TAKEN);
    }

    static boolean isAgain(long link) {
        return (link & AGAIN) != 0;
    }

    /** Returns the number of consumed segments. */
    static int taken(long link) {
        return (int) link >>> TAKEN & MAX_TAKEN;
    }

    static int origin(long link) {
        return (int) (link >>> ORIGIN);
    }

    static int kind(long link) {
        return (int) link & KIND;
    }

    /** Returns the node or first leaf that an edge leads to. */
    int node(int edge) {
        return SlotTable.id(slots[edge]) & Tree.NODE;
    }

    /** Returns an edge's source node; 0 for a start edge. */
    int before(int edge) {
        long link = links[edge];
        return (link & FIRST) == 0 ? node(origin(link)) : 0;
    }

    /** Verifies an edge and all its predecessors. */
    boolean verified(int edge, TopicName topic) {
        for (int i = edge; i > 0; i = origin(links[i])) {
            if (!leads(i, topic, node(i))) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether an edge leads to a node. */
    boolean leads(int edge, TopicName topic, int child) {
        long link = links[edge];
        return (link & FIRST) == 0
                ? leads(link, topic, child)
                : tree.leads(topic, taken(link), stars(link), child);
    }

    private boolean leads(long link, TopicName topic, int child) {
        int[] chunk = nodes.chunk(child);
        int base = NodeSlab.base(child);
        int segment = NodeSlab.segment(chunk, base, child);
        int kind = kind(link);
        return NodeSlab.parent(chunk, base) == node(origin(link))
                && (kind == LITERAL
                        ? segments.is(segment, topic, taken(link) - 1)
                        : segment == kind);
    }

    /** Ensures capacity for more edges. */
    void room(int count, int more) {
        if (count + more > slots.length) {
            slots = Arrays.copyOf(slots, count * 2);
            marks = Arrays.copyOf(marks, count * 2);
            links = Arrays.copyOf(links, count * 2);
        }
    }

    /** Drops oversized arrays. */
    void trim() {
        if (slots.length > MAX_RETAINED) {
            slots = new long[SMALL];
            marks = new long[SMALL];
            links = new long[SMALL];
        }
    }
}
