package io.mpreg.engine.time;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The number of writes of each node that a writer had seen. It orders updates without comparing the
 * clocks of two machines.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param counts the writes by node; a missing node counts 0
 */
public record VectorClock(Map<String, Long> counts) {

    /** The clock before any write. */
    public static final VectorClock ZERO = new VectorClock(Map.of());

    /**
     * Copies the counts, dropping zeros.
     *
     * @throws IllegalArgumentException if a count is negative
     */
    public VectorClock {
        if (counts.containsValue(0L)) {
            Map<String, Long> known = new HashMap<>(counts);
            known.values().removeAll(Set.of(0L));
            counts = known;
        }
        counts = Map.copyOf(counts);
        for (Map.Entry<String, Long> count : counts.entrySet()) {
            if (count.getValue() < 0) {
                throw new IllegalArgumentException("the count of a node is negative: " + count);
            }
        }
    }

    /** Returns a node's count. */
    public long of(String node) {
        return counts.getOrDefault(node, 0L);
    }

    /** Returns a copy with another count for a node. */
    public VectorClock with(String node, long count) {
        Map<String, Long> changed = new HashMap<>(counts);
        changed.put(node, count);
        return new VectorClock(changed);
    }

    /** Returns a clock with the larger count of each node. */
    @SuppressWarnings("ReferenceEquality") // Identity is only a shortcut.
    public VectorClock merge(VectorClock other) {
        if (other.counts.isEmpty() || this == other) {
            return this;
        }
        Map<String, Long> merged = new HashMap<>(counts);
        other.counts.forEach((node, count) -> merged.merge(node, count, Math::max));
        return new VectorClock(merged);
    }

    /** Returns a clock with the counts of some nodes only. */
    public VectorClock retain(Predicate<String> nodes) {
        if (counts.keySet().stream().allMatch(nodes)) {
            return this;
        }
        Map<String, Long> kept = new HashMap<>(counts);
        kept.keySet().removeIf(nodes.negate());
        return new VectorClock(kept);
    }

    /** Returns whether no count of another clock is higher. */
    public boolean covers(VectorClock other) {
        return other.counts.entrySet().stream()
                .allMatch(count -> of(count.getKey()) >= count.getValue());
    }
}
