package io.mpreg.engine.cache.store;

import io.mpreg.api.cache.RegionSpec;
import java.util.function.Predicate;

/**
 * The eviction order of a policy: lowest rank first, and least recently used among equals.
 *
 * <p><b>Threads.</b> Called under the lock of its store.
 */
interface EvictionRanking {

    /** The limit of entries spared in a row, which ensures that eviction terminates. */
    int MAX_SPARED = 16;

    /** Ranks a new entry. */
    void added(RankedEntry entry);

    /** Ranks an entry that was used. */
    default void used(RankedEntry entry) {
        added(entry);
    }

    /** Records the removal of an entry. */
    default void removed(RankedEntry entry, RemovalReason reason) {}

    /** Returns a rank with too many entries, or 0 if there is none. */
    default int overfullRank() {
        return 0;
    }

    /** Lowers the rank of an entry in an overfull rank. */
    default void demote(RankedEntry entry) {}

    /** Returns whether an eviction candidate gets another chance. */
    default boolean spares(RankedEntry entry) {
        return false;
    }

    /**
     * Returns the ranking for a policy.
     *
     * @param capacity the region's entry limit
     * @param needed tests whether an entry has dependents
     */
    static EvictionRanking of(
            RegionSpec.Policy policy, long capacity, Predicate<RegionEntry> needed) {
        return switch (policy) {
            case LRU -> entry -> entry.rank(0);
            case LFU -> entry -> entry.rank((double) entry.uses());
            case TTL -> new EarliestExpiry();
            case COST_BASED -> new CostBySize();
            case DEPENDENCY_AWARE -> new DependencyAware(needed);
            case S4LRU -> new SegmentedLru(capacity);
            case W_TINY_LFU, NO_EVICTION ->
                    throw new IllegalArgumentException(policy + " has a store of its own");
        };
    }

    /** Evicts the entry with the earliest deadline first, and entries without one last. */
    final class EarliestExpiry implements EvictionRanking {
        @Override
        public void added(RankedEntry entry) {
            EntryAttributes attributes = entry.entry().attributes();
            entry.rank(attributes.expires() ? attributes.deadline() : Double.MAX_VALUE);
        }
    }

    /*
     * Greedy dual size with frequency (Cherkasova 1998). The rank of an evicted entry is added to all later ranks, so that old accesses lose weight.
     */
    /** Evicts the entry with the lowest cost times accesses per byte first. */
    final class CostBySize implements EvictionRanking {
        private double age;

        @Override
        public void added(RankedEntry entry) {
            double cost = Math.max(1, entry.entry().attributes().cost().toNanos());
            entry.rank(age + entry.uses() * cost / Math.max(1, entry.entry().bytes()));
        }

        @Override
        public void removed(RankedEntry entry, RemovalReason reason) {
            if (reason.isEviction()) {
                age = Math.max(age, entry.rank());
            }
        }
    }

    /** Evicts the least recently used entry first, unless it has dependents. */
    final class DependencyAware implements EvictionRanking {
        private final Predicate<RegionEntry> needed;

        DependencyAware(Predicate<RegionEntry> needed) {
            this.needed = needed;
        }

        @Override
        public void added(RankedEntry entry) {
            entry.rank(0);
        }

        @Override
        public boolean spares(RankedEntry entry) {
            return needed.test(entry.entry());
        }
    }
}
