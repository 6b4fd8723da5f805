package io.mpreg.engine.queue.replica;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.consensus.spi.LostGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Recovers the groups most of whose voters have themselves answered that their disks are empty, and
 * those whose recovery was cut short. The registry's leader does so, and only while all nodes are
 * members, because an absent one could hold a later replica.
 *
 * <p><b>Threads.</b> For one worker at a time, which it may block.
 */
final class OrphanedGroups {
    /** The seconds in which all replicas announce themselves, and a possible election ends. */
    private static final int SETTLE_TICKS = 8;

    private final ReplicatedQueues replicas;
    private final Cluster cluster;
    private final Map<String, Integer> ticks = new HashMap<>();

    OrphanedGroups(ReplicatedQueues replicas, Cluster cluster) {
        this.replicas = replicas;
        this.cluster = cluster;
    }

    void tick() {
        boolean decides =
                replicas.definitions().registry().decider().equals(Optional.of(cluster.self()))
                        && cluster.standing().away().isEmpty();
        List<String> orphaned =
                decides ? replicas.groupsInUse().stream().filter(this::isDue).toList() : List.of();
        ticks.keySet().retainAll(orphaned);
        for (String group : orphaned) {
            if (ticks.merge(group, 1, Integer::sum) > SETTLE_TICKS) {
                ticks.remove(group);
                LostGroups lost = new LostGroups(replicas);
                LostGroup found = lost.describe(group);
                if (found.source().isPresent() && cluster.standing().away().isEmpty()) {
                    lost.recover(found);
                }
            }
        }
    }

    private boolean isDue(String group) {
        return replicas.groups().directory().isOrphaned(group)
                || !replicas.groups().recovery().origin(group).equals(group);
    }
}
