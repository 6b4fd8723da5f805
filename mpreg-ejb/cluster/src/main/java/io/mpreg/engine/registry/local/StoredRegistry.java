package io.mpreg.engine.registry.local;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.journal.spi.StorageDamage;
import io.mpreg.engine.registry.state.Definitions;
import io.mpreg.engine.registry.state.Delta;
import io.mpreg.engine.registry.state.LevelRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The copy of the registry that a starting node finds on its disk.
 *
 * @param lapsedAt the time since which the node may have missed changes; 0 for none
 */
record StoredRegistry(LocalContent content, long lapsedAt) {
    private static final String REMEDY = "move the folder 'registry' out of the data folder";

    /**
     * Reads the copy of a node.
     *
     * @param shared true in a cluster, where the copy of another node or cluster is refused
     */
    static StoredRegistry read(Optional<RegistryLog> log, NodeInfo owner, boolean shared) {
        LocalContent content = new LocalContent(new Definitions());
        long lapsedAt = 0;
        for (byte[] bytes : replay(log, shared)) {
            AtomicReference<NodeInfo> writer = new AtomicReference<>(owner);
            RegistryRecord record =
                    RegistryRecord.of(
                            bytes,
                            (cluster, node) ->
                                    writer.set(new NodeInfo(node, cluster, owner.version())));
            if (record.agreed().flatMap(Delta::whole).isPresent()) {
                if (shared) {
                    checkOwner(owner, Objects.requireNonNull(writer.get()));
                }
                content = new LocalContent(new Definitions(record.agreed().get()));
            }
            content.apply(record);
            lapsedAt = record.lapsedAt();
        }
        content.find(LevelRecord.KEY)
                .ifPresent(level -> checkLevel(owner, LevelRecord.read(level)));
        return new StoredRegistry(content, lapsedAt);
    }

    private static void checkLevel(NodeInfo owner, ReleaseLevel level) {
        if (ReleaseLevel.CURRENT.isBelow(level)) {
            throw MpregException.of(
                    ErrorCode.STORAGE_CORRUPT,
                    "node '"
                            + owner.node()
                            + "' runs release "
                            + ReleaseLevel.CURRENT
                            + ", which is below the release level "
                            + level
                            + " of its data folder; start it with MPREG "
                            + level,
                    Map.of(StorageDamage.NEWER, true));
        }
    }

    private static List<byte[]> replay(Optional<RegistryLog> log, boolean shared) {
        try {
            return log.map(RegistryLog::replay).orElse(List.of());
        } catch (MpregException e) {
            throw shared || !StorageDamage.is(e) ? e : withRemedy(e);
        }
    }

    private static MpregException withRemedy(MpregException e) {
        return MpregException.of(
                e.code(),
                e.getMessage()
                        + " A node without a cluster has no other copy; "
                        + REMEDY
                        + ". The node keeps its queues and messages; apply its policies, rules and schedules again, and raise its counters",
                e.details(),
                e);
    }

    private static void checkOwner(NodeInfo owner, NodeInfo writer) {
        if (!writer.cluster().equals(owner.cluster()) || !writer.node().equals(owner.node())) {
            throw MpregException.of(
                    ErrorCode.BAD_CONFIGURATION,
                    "the data folder is that of node '"
                            + writer.node()
                            + "' of cluster '"
                            + writer.cluster()
                            + "', but this is node '"
                            + owner.node()
                            + "' of cluster '"
                            + owner.cluster()
                            + "'; correct mpreg.node.data-dir, mpreg.node.id or mpreg.node.cluster. To bring its queues and messages into this cluster as this node's, "
                            + REMEDY
                            + (writer.cluster().equals(owner.cluster())
                                    ? ", and after the start run 'mpreg node forget "
                                            + writer.node()
                                            + "'"
                                    : ""));
        }
    }
}
