package io.mpreg.engine.queue.replica;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.consensus.ConsensusGroups;
import io.mpreg.engine.consensus.GroupDirectory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A node that has joined with an empty disk, as a new pod does. For a while it takes the replicas
 * of nodes that stop in order. It is not ready until it has those that are due, because a rolling
 * update then stops the next node.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Newcomer {
    private static final Duration NEW_FOR = Duration.ofMinutes(10);

    private final ReplicatedQueues replicas;
    private final Cluster cluster;
    private final boolean replaces;
    private final AtomicBoolean announced = new AtomicBoolean();
    private volatile boolean filled;

    /**
     * Creates the state of a starting node; {@code replaces} is false if replicas never move by
     * themselves.
     */
    Newcomer(ReplicatedQueues replicas, Cluster cluster, boolean replaces) {
        this.replicas = replicas;
        this.cluster = cluster;
        this.replaces = replaces;
        this.filled = !replicas.definitions().registry().isFresh();
    }

    /** Follows the groups, and returns whether none waits for this node. */
    boolean review() {
        if (filled || !replicas.definitions().registry().hasBeenCurrent()) {
            return true;
        }
        ConsensusGroups groups = replicas.groups();
        List<String> used = replicas.groupsInUse();
        if (!used.isEmpty() && !announced.getAndSet(true)) {
            groups.announceNewcomer(true);
        }
        if (used.stream()
                .flatMap(id -> groups.directory().find(id).stream())
                .anyMatch(this::waits)) {
            return false;
        }
        filled = true;
        if (announced.get()) {
            cluster.workers().upkeep(NEW_FOR, () -> groups.announceNewcomer(false));
        }
        return true;
    }

    private boolean waits(GroupDirectory.KnownGroup group) {
        List<String> nodes = group.status().nodes();
        String self = cluster.self().node();
        GroupDirectory directory = replicas.groups().directory();
        // This node's readiness waits only for replica groups that have a majority. A group without
        // one cannot bring this node's replica up to date. It may also need an operator's repair,
        // and an operator can only reach a node that is ready.
        return (group.leader().isPresent()
                        || Quorum.isMajority(directory.votes(group.status().id()), nodes.size()))
                && (nodes.contains(self)
                        ? directory.behind(group).contains(self)
                        : nodes.size() < group.status().size()
                                || (nodes.contains(Quorum.SEAT)
                                        && Quorum.withoutSeat(nodes).stream()
                                                .anyMatch(cluster.standing().away()::contains))
                                || (replaces
                                        && nodes.stream()
                                                .anyMatch(cluster.standing()::hasStopped)));
    }
}
