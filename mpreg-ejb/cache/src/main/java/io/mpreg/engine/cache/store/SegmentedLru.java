package io.mpreg.engine.cache.store;

/*
 * Segmented LRU with four segments (Huang et al., An Analysis of Facebook Photo Caching, 2013).
 */
/**
 * Entries start in the lowest of four segments and rise by one with each access. A segment with
 * more than a quarter of the capacity demotes its least recently used entry.
 */
final class SegmentedLru implements EvictionRanking {

    private static final int TOP = 3;

    private final long quarter;
    private final long[] sizes = new long[TOP + 1];

    SegmentedLru(long capacity) {
        quarter = Math.max(1, capacity / (TOP + 1));
    }

    @Override
    public void added(RankedEntry entry) {
        entry.rank(0);
        sizes[0]++;
    }

    @Override
    public void used(RankedEntry entry) {
        move(entry, Math.min(TOP, segment(entry) + 1));
    }

    @Override
    public void demote(RankedEntry entry) {
        move(entry, segment(entry) - 1);
    }

    @Override
    public int overfullRank() {
        for (int segment = TOP; segment > 0; segment--) {
            if (sizes[segment] > quarter) {
                return segment;
            }
        }
        return 0;
    }

    @Override
    public void removed(RankedEntry entry, RemovalReason reason) {
        sizes[segment(entry)]--;
    }

    private void move(RankedEntry entry, int to) {
        sizes[segment(entry)]--;
        sizes[to]++;
        entry.rank(to);
    }

    private static int segment(RankedEntry entry) {
        return (int) entry.rank();
    }
}
