package io.mpreg.engine.cache.store;

import io.mpreg.api.cache.RegionSpec;
import java.util.function.Predicate;

/**
 * Which entries a full region gives up first: those of the lowest rank, and among equals the one
 * not used for the longest time.
 *
 * <p><b>Threads.</b> Called under the lock of its store.
 */
interface EvictionRanking {

    /** How many entries in a row can be spared, so that it comes to an end. */
    int MAX_SPARED = 16;

    /** Ranks a new entry. */
    void added(RankedEntry entry);

    /** Ranks an entry that was used. */
    default void used(RankedEntry entry) {
        added(entry);
    }

    /** Learns that an entry left. */
    default void removed(RankedEntry entry, RemovalReason reason) {}

    /** A rank that has more entries than it should; 0 for none. */
    default int overfullRank() {
        return 0;
    }

    /** Ranks an entry of a crowded rank lower. */
    default void demote(RankedEntry entry) {}

    /** Whether an entry that would have to go gets away once more. */
    default boolean spares(RankedEntry entry) {
        return false;
    }

    /**
     * The ranking of a policy.
     *
     * @param capacity how many entries the region holds
     * @param needed whether others depend on an entry
     */
    static EvictionRanking of(
            RegionSpec.Policy policy, long capacity, Predicate<RegionEntry> needed) {
        return switch (policy) {
            case LRU -> entry -> entry.rank(0);
            case LFU -> entry -> entry.rank(entry.uses());
            case TTL -> new EarliestExpiry();
            case COST_BASED -> new CostBySize();
            case DEPENDENCY_AWARE -> new DependencyAware(needed);
            case S4LRU -> new SegmentedLru(capacity);
            case W_TINY_LFU ->
                    throw new IllegalArgumentException("W_TINY_LFU has a store of its own");
        };
    }

    /** Who ends soonest goes first; who does not end goes last. */
    final class EarliestExpiry implements EvictionRanking {
        @Override
        public void added(RankedEntry entry) {
            EntryAttributes attributes = entry.entry().attributes();
            entry.rank(attributes.expires() ? attributes.deadline() : Double.MAX_VALUE);
        }
    }

    /*
     * Greedy dual size with frequency (Cherkasova 1998): the rank of what goes is added to
     * everything that comes or is used later, so that old fame fades.
     */
    /** Who is cheap to compute again in proportion to its use and size goes first. */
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

    /** The least recently used one goes first, unless others depend on it. */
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
