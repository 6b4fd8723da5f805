package io.mpreg.engine.cache.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The writers of a region that are no longer members. Each start of a node is a new writer, so
 * clocks would otherwise grow with every restart.
 *
 * <p>After the lifetime of a tombstone, new writes stop naming a former writer. After {@value
 * #LIFETIMES} lifetimes it is forgotten, once the region has none of its writes. Not thread-safe.
 */
final class FormerWriters {
    private static final int LIFETIMES = 6;

    private final long lifetime;
    private final Map<String, Long> absentSince = new HashMap<>();

    FormerWriters(Duration tombstoneTime) {
        this.lifetime = tombstoneTime.toNanos();
    }

    boolean isLongGone(String writer, long now) {
        Long since = absentSince.get(writer);
        return since != null && now - since >= lifetime;
    }

    /**
     * Notes which writers are absent, and returns those that may be forgotten. One that is kept is
     * due again a lifetime later.
     */
    Set<String> due(Set<String> writers, Predicate<String> isMember, long now) {
        absentSince.keySet().removeIf(writer -> isMember.test(writer) || !writers.contains(writer));
        Set<String> due = new HashSet<>();
        for (String writer : writers) {
            if (!isMember.test(writer)
                    && now - absentSince.computeIfAbsent(writer, first -> now)
                            >= LIFETIMES * lifetime) {
                absentSince.merge(writer, lifetime, Long::sum);
                due.add(writer);
            }
        }
        return due;
    }
}
