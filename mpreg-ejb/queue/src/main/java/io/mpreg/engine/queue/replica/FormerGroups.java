package io.mpreg.engine.queue.replica;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.consensus.GroupRecovery;
import io.mpreg.engine.consensus.spi.LogEnd;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Imports this node's replicas of the groups that a recovery has replaced. If most of their nodes
 * return, such a group elects a leader, which does that. A single node, as the survivor of a pair,
 * never would. So the registry keeps the end of the log from which each recovery has gone on, and a
 * replica with a later end goes on as a group of its own, whose queues are merged into their homes.
 *
 * <p><b>Threads.</b> One worker at a time ticks.
 */
final class FormerGroups {

    private static final DefinitionKind KIND = DefinitionKind.of("recovered group");

    /** The seconds in which the replicas of nodes that return together elect a leader. */
    private static final int SETTLE_TICKS = 15;

    private final ReplicatedQueues replicas;
    private final Cluster cluster;
    private final Map<String, Integer> ticks = new HashMap<>();

    FormerGroups(ReplicatedQueues replicas, Cluster cluster) {
        this.replicas = replicas;
        this.cluster = cluster;
    }

    /** Notes the log from which a recovery of a group goes on. It blocks. */
    static void note(Registry registry, String group, LogEnd kept) {
        byte[] value = BinaryWriter.record(out -> out.number(kept.term()).number(kept.index()));
        registry.await(registry.maintain(KIND, group, present -> Optional.of(value)));
    }

    private static LogEnd kept(Definition note) {
        BinaryReader in = BinaryReader.record(note.value());
        return new LogEnd((int) in.number(), in.number());
    }

    void tick() {
        List<String> stranded =
                cluster.standing().isCurrent()
                        ? replicas.groups().hosted().stream()
                                .map(ReplicaIdentity::group)
                                .filter(this::isStranded)
                                .toList()
                        : List.of();
        ticks.keySet().retainAll(stranded);
        GroupRecovery recovery = replicas.groups().recovery();
        for (String group : stranded) {
            if (ticks.merge(group, 1, Integer::sum) % SETTLE_TICKS == 0) {
                note(group).ifPresent(note -> recovery.importIfAhead(group, kept(note)));
            }
        }
    }

    private Optional<Definition> note(String group) {
        return replicas.definitions().registry().find(KIND, group);
    }

    private boolean isStranded(String group) {
        return replicas.groups().directory().leader(group).isEmpty()
                && note(group).isPresent()
                && replicas.groupsRelyingOn(group).isEmpty();
    }
}
