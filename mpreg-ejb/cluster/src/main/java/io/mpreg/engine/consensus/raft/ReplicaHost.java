package io.mpreg.engine.consensus.raft;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.consensus.spi.GroupStatus;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The services of a node for its replicas.
 *
 * @param replaceAfter the silence after which a replica is replaced; zero for never
 * @param tokens gives positive random numbers
 * @param nodesByLoad gives the nodes that have space for a replica, the one with the fewest first
 * @param newcomers gives those of them that have just joined with an empty disk
 * @param elastic tells whether the data of a group may be confirmed on one disk
 * @param announcements receives each change of a replica's status
 * @param dropped counts the frames that met a full lane or inbox
 */
public record ReplicaHost(
        Cluster cluster,
        ConsensusProtocol frames,
        Platform platform,
        MemoryAccount memory,
        Duration replaceAfter,
        LongSupplier tokens,
        Supplier<List<String>> nodesByLoad,
        Supplier<List<String>> newcomers,
        Predicate<String> elastic,
        StoreAge age,
        Consumer<GroupStatus> announcements,
        LongAdder dropped) {

    /** Returns whether a group gets a proxy if one of its nodes stops in order now. */
    public boolean allowsProxy(ReplicaIdentity replica) {
        return replica.size() == 3
                && !cluster.standing().quorum().isSeated()
                && cluster.standing().expected().size() == 2
                && elastic.test(replica.group());
    }
}
