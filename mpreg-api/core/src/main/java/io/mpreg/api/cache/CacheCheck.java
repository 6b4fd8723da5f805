package io.mpreg.api.cache;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of {@link CacheClient#check}. Without peers it lists one node and no differences.
 *
 * @param keys the number of keys compared
 * @param differences the differences that remain after any repair; at most 1000
 * @param more whether the list of differences may be incomplete
 * @param repaired the number of keys that no longer differ
 * @param nodes the number of entries on each node that replied, by node name
 * @param silent the nodes that did not reply in time
 * @since 0.1
 */
public record CacheCheck(
        long keys,
        List<CacheDifference> differences,
        boolean more,
        int repaired,
        Map<String, Long> nodes,
        Set<String> silent) {
    public CacheCheck {
        differences = List.copyOf(differences);
        nodes = Map.copyOf(nodes);
        silent = Set.copyOf(silent);
    }

    /** Returns whether all nodes replied and no difference is known. */
    public boolean agrees() {
        return silent.isEmpty() && differences.isEmpty() && !more;
    }
}
