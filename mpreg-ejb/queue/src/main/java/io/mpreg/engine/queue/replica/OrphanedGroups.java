package io.mpreg.engine.queue.replica;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.consensus.spi.LostGroup;
import java.lang.System.Logger;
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

    private static final int RETRY_TICKS = 600;
    private static final Logger LOG = System.getLogger(OrphanedGroups.class.getName());

    private final ReplicatedQueues replicas;
    private final Cluster cluster;
    private final Map<String, Integer> ticks = new HashMap<>();

    /** The ticks until a salvage that has fallen short is tried again. */
    private final Map<String, Integer> refusals = new HashMap<>();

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
        refusals.replaceAll((group, left) -> left - 1);
        refusals.values().removeIf(left -> left == 0);
        for (String group : orphaned) {
            if (ticks.merge(group, 1, Integer::sum) > SETTLE_TICKS
                    && !refusals.containsKey(group)) {
                ticks.remove(group);
                recover(group);
            }
        }
    }

    private void recover(String group) {
        LostGroups lost = new LostGroups(replicas);
        LostGroup found = lost.describe(group);
        if (found.source().isEmpty()) {
            return;
        }
        if (!lost.salvage(found)) {
            refusals.put(group, RETRY_TICKS);
            LOG.log(
                    Logger.Level.WARNING,
                    "replica group {0} stays without a leader: its replica on node ''{1}'' lacks entries that cannot be salvaged from the damaged stores of the others. ''mpreg cluster recover'' goes on without them",
                    group,
                    found.source().get().node());
        } else if (cluster.standing().away().isEmpty()) {
            lost.succeed(found);
        }
    }

    private boolean isDue(String group) {
        return replicas.groups().directory().isOrphaned(group)
                || !replicas.groups().recovery().origin(group).equals(group);
    }
}
