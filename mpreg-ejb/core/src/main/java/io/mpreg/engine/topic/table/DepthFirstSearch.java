package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.SegmentKeys;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.name.TopicGrammar;

/**
 * Finds the {@link PatternEnds ends} that match a topic in a small tree, one branch at a time. Such
 * a tree fits into the CPU cache, so instruction count and branch prediction decide the speed.
 *
 * <p>A node's hint shows whether it has a '*' edge; the filter answers for literals. An edge is
 * followed when its tag matches, and the path is verified only at a result. The search gives way to
 * {@link TreeSearch} if that fails, as after a concurrent change, or if a '#' edge leads to an
 * inner node. Without such edges every node has one path only.
 *
 * <p><b>Threads.</b> Not thread-safe. Allocates nothing.
 */
final class DepthFirstSearch {

    private static final int GAVE_UP = -1;
    private static final int MAX_RESULTS = 64;

    private final NodeSlab nodes;
    private final SlotTable edges;
    private final SegmentTable segments;
    private final TailMatcher tails;

    /** The nodes of the current path, indexed by consumed segments. */
    private final int[] way = new int[TopicGrammar.MAX_SEGMENTS + 1];

    /** Unvisited '*' edges to inner nodes, at most one per segment. */
    private final long[] later = new long[TopicGrammar.MAX_SEGMENTS + 1];

    private final long[] laterMarks = new long[TopicGrammar.MAX_SEGMENTS + 1];
    private final int[] laterAt = new int[TopicGrammar.MAX_SEGMENTS + 1];

    private final long rootMark;

    private final int[] found = new int[MAX_RESULTS];
    private int count;
    private boolean doubtful;

    DepthFirstSearch(Tree tree, TailMatcher tails) {
        this.nodes = tree.nodes;
        this.edges = tree.edges;
        this.segments = tree.segments;
        this.tails = tails;
        this.rootMark = nodes.mark(Tree.ROOT);
    }

    /*
     * The single part of the edge table, then that of the filter, is read once; replaced arrays stay unchanged. If the filter is newer than the edges, the entries it lacks were reclaimed and the match is repeated. The literal's slot is read speculatively, so a mispredicted branch has no further load to wait for. The filter is read after the parent edge's slot, so a concurrent change cannot hide an inner node's children.
     */
    /**
     * Finds each matching end once.
     *
     * @return their number; negative if the search gave up or found too many
     */
    @SuppressWarnings("ReferenceEquality") // the same instance
    int find(TopicName topic) {
        count = 0;
        doubtful = false;
        long[][] parts = edges.parts();
        byte[][] filters = edges.filters();
        if (parts.length != 1 || filters.length != 1) {
            return GAVE_UP;
        }
        long[] part = SlotTable.part(parts, 0);
        byte[] filter = SlotFilter.part(filters, 0);
        int length = topic.segments();
        int waiting = 0;
        long mark = rootMark;
        int hint = nodes.mask(Tree.ROOT);
        int at = 0;
        long stars = 0;
        way[0] = Tree.ROOT;
        while (true) {
            long child = SlotTable.EMPTY;
            long next = 0;
            if (EdgeHints.followedByHash(hint)) {
                if ((hint & EdgeHints.TRAILING_HASH) != 0) {
                    add(PatternEnds.trailingHash(way[at]), topic, at, stars);
                }
                if (EdgeHints.hasHash(hint) != 0 && !followHash(part, mark, topic, at, stars)) {
                    return GAVE_UP;
                }
            }
            if (at < length) {
                next = SlotTable.mark(mark, topic.key(at));
                int hasLiteral = SlotFilter.mayHave(filter, next);
                long nextSlot = SlotTable.either(part, next);
                if (EdgeHints.hasStar(hint) != 0) {
                    long star = SlotTable.mark(mark, SegmentKeys.STAR);
                    long starSlot = SlotTable.either(part, star);
                    if (!SlotTable.certain(starSlot, star)) {
                        starSlot = look(part, star, topic, at, true);
                    }
                    int id = SlotTable.id(starSlot);
                    if (Tree.isLeaf(id)) {
                        end(starSlot, topic, at + 1, stars | 1L << at);
                    } else if (id != 0) {
                        laterMarks[waiting] = star;
                        later[waiting] = starSlot;
                        laterAt[waiting++] = at;
                    }
                }
                if (hasLiteral != 0) {
                    if (!SlotTable.certain(nextSlot, next)) {
                        nextSlot = look(part, next, topic, at, false);
                    }
                    if (Tree.isLeaf(SlotTable.id(nextSlot))) {
                        end(nextSlot, topic, at + 1, stars);
                    } else {
                        child = nextSlot;
                    }
                }
            } else if ((hint & EdgeHints.TERMINAL) != 0) {
                add(way[at], topic, at, stars);
            }
            if (child == SlotTable.EMPTY) {
                if (waiting == 0) {
                    return doubtful || edges.filters() != filters ? GAVE_UP : count;
                }
                child = later[--waiting];
                next = laterMarks[waiting];
                at = laterAt[waiting];
                stars = (stars & (1L << at) - 1) | 1L << at;
            }
            mark = next;
            hint = SlotTable.hint(child);
            way[++at] = SlotTable.id(child);
        }
    }

    int found(int index) {
        return found[index];
    }

    /** Collects the leaves of a slot that match the rest of the topic. */
    private void end(long slot, TopicName topic, int at, long stars) {
        if (EdgeHints.mayEnd(SlotTable.hint(slot), topic, at)) {
            check(slot, topic, at, stars);
        }
    }

    private void check(long slot, TopicName topic, int at, long stars) {
        int first = SlotTable.id(slot) & Tree.NODE;
        int leaves = EdgeHints.leaves(SlotTable.hint(slot));
        int[] chunk = nodes.chunk(first);
        if (NodeSlab.narrow(first) != 0) {
            int n = tails.sift(chunk, first, leaves, topic, at);
            for (int i = 0; i < n; i++) {
                int leaf = tails.candidate(i);
                if (tails.matchWhole(chunk, leaf, way[at - 1], topic, at, (int) stars)) {
                    keep(leaf);
                }
            }
            return;
        }
        for (int leaf = first; leaf < first + leaves; leaf++) {
            if (tails.match(chunk, leaf, topic, at, false)) {
                way[at] = leaf;
                add(leaf, topic, at, stars);
            }
        }
    }

    /** Follows a '#' edge; returns false unless it is absent or certainly leads to leaves. */
    private boolean followHash(long[] part, long from, TopicName topic, int at, long stars) {
        long mark = SlotTable.mark(from, SegmentKeys.HASH);
        long slot = SlotTable.first(part, mark);
        if (slot == SlotTable.EMPTY) {
            return true;
        }
        if (SlotTable.alike(slot) || !Tree.isLeaf(SlotTable.id(slot))) {
            return false;
        }
        int first = SlotTable.id(slot) & Tree.NODE;
        int leaves = EdgeHints.leaves(SlotTable.hint(slot));
        for (int leaf = first; leaf < first + leaves; leaf++) {
            if (tails.match(nodes.chunk(leaf), leaf, topic, at, true)) {
                add(leaf, topic, at, stars);
                doubtful |=
                        nodes.parent(leaf) != way[at] || nodes.segment(leaf) != SegmentTable.HASH;
            }
        }
        return true;
    }

    private void add(int end, TopicName topic, int at, long stars) {
        if (verified(topic, at, stars)) {
            keep(end);
        } else {
            doubtful = true;
        }
    }

    private void keep(int end) {
        if (count == MAX_RESULTS) {
            doubtful = true;
        } else {
            found[count++] = end;
        }
    }

    /** Verifies the edges of the current path. */
    private boolean verified(TopicName topic, int at, long stars) {
        for (int i = at; i > 0; i--) {
            if (!leads(way[i], topic, i - 1, (stars >>> (i - 1) & 1) != 0)) {
                return false;
            }
        }
        return true;
    }

    /** Resolves an ambiguous slot; returns an empty slot if the edge does not exist. */
    private long look(long[] part, long mark, TopicName topic, int at, boolean star) {
        long slot = SlotTable.first(part, mark);
        return SlotTable.alike(slot) ? exact(part, mark, topic, at, star) : slot;
    }

    /**
     * Returns the slot of an edge with a colliding tag. An empty result is inconclusive, because
     * the parent may have been replaced.
     */
    private long exact(long[] part, long mark, TopicName topic, int at, boolean star) {
        int place = SlotTable.place(part, mark);
        long slot = SlotTable.slot(part, place);
        while (slot != SlotTable.EMPTY
                && !(SlotTable.tagged(slot, mark)
                        && leads(SlotTable.id(slot) & Tree.NODE, topic, at, star))) {
            place = SlotTable.next(part, place);
            slot = SlotTable.slot(part, place);
        }
        doubtful |= slot == SlotTable.EMPTY;
        return slot;
    }

    /** Returns whether the literal or '*' edge at a segment leads to a child. */
    private boolean leads(int child, TopicName topic, int at, boolean star) {
        int[] chunk = nodes.chunk(child);
        int base = NodeSlab.base(child);
        int segment = NodeSlab.segment(chunk, base, child);
        return NodeSlab.parent(chunk, base) == way[at]
                && (star ? segment == SegmentTable.STAR : segments.is(segment, topic, at));
    }
}
