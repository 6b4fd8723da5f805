package io.mpreg.engine.cache.cluster;

import io.mpreg.api.cache.CacheDifference;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of one round of a consistency check.
 *
 * @param keys the known number of keys with an entry on any node
 * @param entries the number of entries on each node, by id
 * @param silent the nodes that did not reply in time
 * @param differences the differences from this node
 * @param cut whether the list of differences may be incomplete
 */
public record ConsistencyReport(
        long keys,
        Map<String, Long> entries,
        Set<String> silent,
        List<CacheDifference> differences,
        boolean cut) {

    public ConsistencyReport {
        entries = Map.copyOf(entries);
        silent = Set.copyOf(silent);
        differences = List.copyOf(differences);
    }
}
