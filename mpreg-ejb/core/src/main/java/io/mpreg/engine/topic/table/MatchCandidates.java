package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.TopicName;
import java.util.Arrays;

/**
 * The {@link PatternEnds ends} that a search has reached. They are candidates while their records
 * load from memory, and results once compared.
 *
 * <p>A node below a '#' edge can be reached several times. Only there, and only for further '#',
 * are visits tracked to avoid duplicates.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class MatchCandidates {

    private static final int SMALL = 64;
    private static final int MAX_RETAINED = 1 << 12;

    private final NodeSlab nodes;
    private final SearchPath path;
    private final TailMatcher tails;
    private final DistinctPatterns distinct;
    private final VisitedNodes visited = new VisitedNodes();

    /** Edges to leaves; complemented for a node with a trailing '#'. */
    private int[] waiting = new int[SMALL];

    private int waits;
    private int[] found = new int[SMALL];
    private int count;
    private int below;

    /** Consumes the prefetched values, so that the compiler keeps the reads. */
    @SuppressWarnings("UnusedVariable") // The writes keep the prefetches alive.
    private int touched;

    MatchCandidates(Tree tree, SearchPath path, TailMatcher tails) {
        this.nodes = tree.nodes;
        this.path = path;
        this.tails = tails;
        this.distinct = new DistinctPatterns(tree);
    }

    void clear() {
        waits = 0;
        count = 0;
        below = 0;
        visited.clear();
    }

    /** Returns whether a node is reached for the first time. */
    boolean visit(int node) {
        return visited.add(node);
    }

    /** Queues an edge to leaves that may match. */
    void await(int edge, int leaves) {
        touched += nodes.touch(path.node(edge), leaves);
        put(edge);
    }

    /** Queues a node with a trailing '#'. */
    void awaitTrailingHash(int edge) {
        touched += nodes.touchInner(path.node(edge));
        put(~edge);
    }

    private void put(int edge) {
        if (waits == waiting.length) {
            waiting = Arrays.copyOf(waiting, waits * 2);
        }
        waiting[waits++] = edge;
    }

    /** Compares the candidates; returns false if a followed edge was a tag collision. */
    boolean check(TopicName topic) {
        for (int i = 0; i < waits; i++) {
            int edge = waiting[i];
            if (!(edge < 0 ? checkTrailingHash(topic, ~edge) : checkLeaves(topic, edge))) {
                return false;
            }
        }
        return true;
    }

    private boolean checkLeaves(TopicName topic, int edge) {
        long slot = path.slots[edge];
        long link = path.links[edge];
        int first = SlotTable.id(slot) & Tree.NODE;
        int leaves = EdgeHints.leaves(SlotTable.hint(slot));
        int at = SearchPath.taken(link);
        int[] chunk = nodes.chunk(first);
        boolean hash = SearchPath.kind(link) == SearchPath.HASH;
        if (NodeSlab.narrow(first) != 0 && !hash && !isBelow(edge)) {
            int stars = SearchPath.stars(link);
            int parent = path.before(edge);
            int n = tails.sift(chunk, first, leaves, topic, at);
            for (int i = 0; i < n; i++) {
                int leaf = tails.candidate(i);
                if (tails.matchWhole(chunk, leaf, parent, topic, at, stars)) {
                    keep(leaf, false);
                }
            }
            return true;
        }
        for (int leaf = first; leaf < first + leaves; leaf++) {
            if (tails.match(chunk, leaf, topic, at, hash)) {
                boolean several = hash || TailMatcher.hasHash(chunk, leaf);
                if (!(several ? findOnce(leaf, edge, topic) : find(leaf, edge, topic))) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean checkTrailingHash(TopicName topic, int edge) {
        return findOnce(PatternEnds.trailingHash(path.node(edge)), edge, topic);
    }

    /** Adds an end to the results; returns false if an edge on its path was a tag collision. */
    boolean find(int end, int edge, TopicName topic) {
        boolean verified = path.verified(edge, topic);
        if (verified) {
            keep(end, isBelow(edge));
        }
        return verified;
    }

    /** Like {@link #find}, for an end that may be reached repeatedly below a '#' edge. */
    private boolean findOnce(int end, int edge, TopicName topic) {
        boolean verified = path.verified(edge, topic);
        boolean isBelow = isBelow(edge);
        if (verified && (!isBelow || visited.add(end))) {
            keep(end, isBelow);
        }
        return verified;
    }

    private boolean isBelow(int edge) {
        return (path.links[edge] & SearchPath.BELOW) != 0;
    }

    private void keep(int end, boolean isBelow) {
        if (isBelow) {
            below++;
        }
        if (count == found.length) {
            found = Arrays.copyOf(found, count * 2);
        }
        found[count++] = end;
    }

    int count() {
        return count;
    }

    int found(int index) {
        return found[index];
    }

    /** Returns whether a concurrent change could have produced duplicates. */
    boolean mayRepeat() {
        return below > 1;
    }

    /*
     * Removes duplicates. An edge below '#' is followed repeatedly, and a concurrent change may give it another target each time.
     */
    void removeDuplicates() {
        distinct.clear(count);
        int kept = 0;
        for (int i = 0; i < count; i++) {
            if (distinct.add(found[i])) {
                found[kept++] = found[i];
            }
        }
        count = kept;
    }

    /** Drops oversized arrays. */
    void trim() {
        if (found.length > MAX_RETAINED) {
            found = new int[SMALL];
        }
        if (waiting.length > MAX_RETAINED) {
            waiting = new int[SMALL];
        }
    }
}
