package io.mpreg.engine.federation.graph;

import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A path to a cluster, with that cluster's own description of its links and rules.
 *
 * @param destination the described cluster
 * @param path the clusters from the holder's neighbour to the destination; empty at the destination
 * @param epoch the version of the description; only compared for equality, so clocks may differ
 * @param expiresAt the end of its lifetime on the holder's monotonic clock
 * @param links the destination's links by neighbour
 * @param rules the destination's enabled rules
 */
record Announcement(
        String destination,
        List<String> path,
        long epoch,
        long expiresAt,
        SortedMap<String, EdgeMetrics> links,
        List<RuleOutline> rules) {

    boolean isExpired(long now) {
        return now - expiresAt > 0;
    }

    boolean isSameAs(@Nullable Announcement other) {
        return other != null && epoch == other.epoch && path.equals(other.path);
    }

    boolean hasSteadyLinkTo(String cluster) {
        EdgeMetrics link = links.get(cluster);
        return link != null && !link.unsteady();
    }

    /** Returns the number of names and rules, as a measure of memory. */
    int size() {
        return path.size()
                + links.size()
                + rules.stream()
                        .mapToInt(rule -> 10 + rule.kinds().size() + rule.targets().size())
                        .sum();
    }
}
