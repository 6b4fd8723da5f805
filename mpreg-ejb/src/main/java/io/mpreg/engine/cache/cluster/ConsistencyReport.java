package io.mpreg.engine.cache.cluster;

import io.mpreg.api.cache.CacheDifference;
import io.mpreg.engine.time.VectorClock;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of one round of a consistency check.
 *
 * @param keys the known number of keys with an entry on any node
 * @param nodes the state of each node, by id
 * @param silent the nodes that did not reply in time
 * @param differences the differences from this node
 * @param cut whether the list of differences may be incomplete
 */
public record ConsistencyReport(
        String region,
        long keys,
        Map<String, NodeState> nodes,
        Set<String> silent,
        List<CacheDifference> differences,
        boolean cut) {

    /**
     * The state of a region on one node.
     *
     * @param entries the number of entries
     * @param fingerprint equal on nodes with the same entries
     * @param held the sequence number reached for each sender
     */
    public record NodeState(long entries, long fingerprint, VectorClock held) {}

    public ConsistencyReport {
        nodes = Map.copyOf(nodes);
        silent = Set.copyOf(silent);
        differences = List.copyOf(differences);
    }
}
