package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.SegmentKeys;
import io.mpreg.engine.topic.TopicName;
import java.util.Arrays;

/**
 * Finds the {@link PatternEnds ends} of all patterns that match a topic.
 *
 * <p>The tree is run as a nondeterministic automaton (Thompson 1968) whose states are inner nodes.
 * The child of a '#' edge stays a state for the rest of the topic. A node is a state at most once
 * per segment, so the time is bounded by nodes times segments.
 *
 * <p>Edges are processed breadth first. Each slot is read when its edge is queued and used later;
 * leaves are compared last. So the reads are independent and their cache misses overlap.
 *
 * <p><b>Threads.</b> Not thread-safe. Allocates nothing once its arrays have grown.
 */
final class TreeSearch {

    /** The maximum number of edges that one state adds. */
    private static final int MAX_EDGES_PER_STATE = 4;

    private static final int SMALL = 64;
    private static final int MAX_RETAINED = 1 << 12;

    /** Replaces {@link SlotTable#ALIKE} when every edge must be verified. */
    private static final long ALL = -1;

    private static final SearchStart FROM_ROOT = SearchStart.atRoot(0);

    private final Tree tree;
    private final SearchPath path;
    private final MatchCandidates candidates;
    private final DepthFirstSearch descent;

    /** The '#' edges whose nodes have just become states. */
    private int[] entered = new int[SMALL];

    private int entering;

    /** The marks of the edges that a match may begin with, by their shapes. */
    private final long[] first = new long[LevelCompression.SHAPES];

    /** The slot bits that demand verification. */
    private long verifyBits;

    /** True if the depth-first search produced the result. */
    private boolean depthFirst;

    TreeSearch(Tree tree) {
        this.tree = tree;
        TailMatcher tails = new TailMatcher(tree);
        this.path = new SearchPath(tree);
        this.candidates = new MatchCandidates(tree, path, tails);
        this.descent = new DepthFirstSearch(tree, tails);
    }

    /** Finds each matching end once, in any order, and returns their number. */
    int find(TopicName topic) {
        if (tree.small()) {
            int few = descent.find(topic);
            if (few >= 0) {
                depthFirst = true;
                return few;
            }
        }
        return search(topic, tree.levels.start());
    }

    /**
     * Searches a tree of any size.
     *
     * @param start the starting point that was current when this match began
     */
    int search(TopicName topic, SearchStart start) {
        return search(topic, start, false);
    }

    /**
     * Searches a tree of any size.
     *
     * @param verifyAll whether to verify every edge from the root, without an optimistic pass first
     */
    int search(TopicName topic, SearchStart start, boolean verifyAll) {
        int version = tree.version();
        depthFirst = false;
        if (verifyAll || !walk(topic, SlotTable.ALIKE, start) || !tree.levels.unmoved(start)) {
            walk(topic, ALL, FROM_ROOT);
        }
        if (candidates.mayRepeat() && (tree.version() != version || (version & 1) != 0)) {
            candidates.removeDuplicates();
        }
        return candidates.count();
    }

    /** Runs one pass; returns false if it followed a tag collision or may have missed edges. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    private boolean walk(TopicName topic, long verifyBits, SearchStart start) {
        this.verifyBits = verifyBits;
        candidates.clear();
        long[][] parts = tree.edges.parts();
        byte[][] filters = verifyBits == ALL ? SlotFilter.NONE : tree.edges.filters();
        boolean hinted = filters.length == 0;
        int length = topic.segments();
        int tail = begin(topic, parts, filters, start);
        long[] slots = path.slots;
        long[] marks = path.marks;
        long[] links = path.links;
        int head = 1;
        int edge;
        int hint;
        long mark;
        long link;
        while (true) {
            if (entering > 0) {
                edge = entered[--entering];
                hint = SlotTable.hint(slots[edge]);
                mark = marks[edge];
                link = links[edge];
            } else {
                // Find the next edge that leads to a state.
                while (true) {
                    if (head == tail) {
                        return candidates.check(topic)
                                && (hinted || tree.edges.filters() == filters);
                    }
                    edge = head++;
                    long slot = slots[edge];
                    mark = marks[edge];
                    link = links[edge];
                    if (!SlotTable.tagged(slot, mark) || (slot & verifyBits) != 0) {
                        slot = slot == SlotTable.EMPTY ? slot : look(topic, parts, edge);
                        if (slot == SlotTable.EMPTY) {
                            continue;
                        }
                    }
                    hint = SlotTable.hint(slot);
                    if (!Tree.isLeaf(SlotTable.id(slot))) {
                        break;
                    }
                    if (EdgeHints.mayEnd(hint, topic, SearchPath.taken(link))) {
                        candidates.await(edge, EdgeHints.leaves(hint));
                    }
                }
            }
            // Queue the state's outgoing edges.
            if (tail + MAX_EDGES_PER_STATE > slots.length) {
                path.room(tail, MAX_EDGES_PER_STATE);
                slots = path.slots;
                marks = path.marks;
                links = path.links;
            }
            int taken = SearchPath.taken(link);
            if (EdgeHints.followedByHash(hint) || SearchPath.kind(link) == SearchPath.HASH) {
                tail = followHash(topic, parts, edge, tail);
            }
            if (taken < length) {
                if ((link & SearchPath.PASSED) != 0) {
                    continue;
                }
                long key = topic.key(taken);
                long next = SlotTable.mark(mark, key);
                long onward = SearchPath.onward(edge, link);
                // Avoid a cache miss for an edge that the hint rules out.
                int likely = hinted ? EdgeHints.has(hint, EdgeHints.literal(key)) : 1;
                slots[tail] = SlotTable.either(SlotTable.part(parts, next), next, likely);
                marks[tail] = next;
                links[tail] = onward;
                tail += hinted ? likely : SlotFilter.mayHave(filters, next);
                if (EdgeHints.hasStar(hint) != 0) {
                    long star = SlotTable.mark(mark, SegmentKeys.STAR);
                    slots[tail] = SlotTable.either(SlotTable.part(parts, star), star, 1);
                    marks[tail] = star;
                    links[tail++] = SearchPath.star(onward, taken);
                }
            } else if ((hint & EdgeHints.TERMINAL) != 0
                    && !candidates.find(path.node(edge), edge, topic)) {
                return false;
            }
        }
    }

    /** Queues the start edges and returns their number, including the root. */
    private int begin(TopicName topic, long[][] parts, byte[][] filters, SearchStart start) {
        path.begin(start.depth() > 0);
        entered[0] = 0;
        entering = start.root() ? 1 : 0;
        if (start.depth() == 0) {
            return 1;
        }
        long[] slots = path.slots;
        long[] marks = path.marks;
        long[] links = path.links;
        int segments = topic.segments();
        LevelCompression.marks(marks[0], topic, segments, first);
        int literal = EdgeHints.has(SlotTable.hint(slots[0]), EdgeHints.literal(topic.key(0)));
        int edges = start.edges(literal);
        int tail = 1;
        for (int i = 0; i < edges; i++) {
            long link = start.link(i);
            if (SearchPath.taken(link) <= segments) {
                long mark = first[start.shape(i)];
                slots[tail] = SlotTable.either(SlotTable.part(parts, mark), mark, 1);
                marks[tail] = mark;
                links[tail] = link;
                tail += filters.length == 0 ? 1 : SlotFilter.mayHave(filters, mark);
            }
        }
        return tail;
    }

    /** Resolves an ambiguous slot; returns an empty slot if the edge does not exist. */
    private long look(TopicName topic, long[][] parts, int edge) {
        long link = path.links[edge];
        if (SearchPath.kind(link) == SearchPath.HASH) {
            return SearchPath.isAgain(link) ? path.slots[edge] : SlotTable.EMPTY;
        }
        long mark = path.marks[edge];
        long slot = SlotTable.first(SlotTable.part(parts, mark), mark);
        if ((slot & verifyBits) != 0) {
            slot = child(topic, parts, edge);
        }
        path.slots[edge] = slot;
        return slot;
    }

    /** Probes for the slot that leads to an edge's child; returns an empty slot if none does. */
    private long child(TopicName topic, long[][] parts, int edge) {
        long mark = path.marks[edge];
        long[] part = SlotTable.part(parts, mark);
        int place = SlotTable.place(part, mark);
        long slot = SlotTable.slot(part, place);
        while (slot != SlotTable.EMPTY
                && !(SlotTable.tagged(slot, mark)
                        && ((slot & verifyBits) == 0
                                || path.leads(edge, topic, SlotTable.id(slot) & Tree.NODE)))) {
            place = SlotTable.next(part, place);
            slot = SlotTable.slot(part, place);
        }
        return slot;
    }

    /**
     * Follows a state's '#' edge, whose target becomes a state for the same segment. A state
     * reached by '#' is also kept for the next segment.
     *
     * @return the number of queued edges
     */
    private int followHash(TopicName topic, long[][] parts, int edge, int tail) {
        long slot = path.slots[edge];
        long link = path.links[edge];
        int taken = SearchPath.taken(link);
        int next = tail;
        if (!SearchPath.isAgain(link)) {
            int hint = SlotTable.hint(slot);
            if ((hint & EdgeHints.TRAILING_HASH) != 0) {
                candidates.awaitTrailingHash(edge);
            }
            if (EdgeHints.hasHash(hint) != 0) {
                path.marks[next] = SlotTable.mark(path.marks[edge], SegmentKeys.HASH);
                path.links[next] =
                        SearchPath.link(
                                edge, taken, SearchPath.HASH | ((int) link & SearchPath.BELOW));
                long child = child(topic, parts, next);
                path.slots[next] = child | SlotTable.ALIKE;
                if (Tree.isLeaf(SlotTable.id(child))) {
                    candidates.await(next++, EdgeHints.leaves(SlotTable.hint(child)));
                } else if (child != SlotTable.EMPTY
                        && ((link & SearchPath.BELOW) == 0
                                || candidates.visit(SlotTable.id(child)))) {
                    path.links[next] |= SearchPath.BELOW;
                    enter(next++);
                }
            }
        }
        if (SearchPath.kind(link) == SearchPath.HASH && taken < topic.segments()) {
            path.slots[next] = slot;
            path.marks[next] = path.marks[edge];
            path.links[next++] = SearchPath.again(link);
        }
        return next;
    }

    private void enter(int edge) {
        if (entering == entered.length) {
            entered = Arrays.copyOf(entered, entering * 2);
        }
        entered[entering++] = edge;
    }

    int found(int index) {
        return depthFirst ? descent.found(index) : candidates.found(index);
    }

    /** Drops oversized arrays. */
    void trim() {
        if (depthFirst) {
            return;
        }
        path.trim();
        candidates.trim();
        if (entered.length > MAX_RETAINED) {
            entered = new int[SMALL];
        }
    }
}
