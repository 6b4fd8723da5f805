package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.consensus.GroupDirectory;
import io.mpreg.engine.consensus.spi.GroupStatus;
import io.mpreg.engine.consensus.spi.LostGroup;
import io.mpreg.engine.consensus.spi.StoreCondition;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.replica.LocalReplicas;
import io.mpreg.engine.queue.replica.LostGroups;
import io.mpreg.engine.queue.replica.ReplicatedQueues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The replicas of queues as a part of the node, from its start to its stop.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueReplicas implements AutoCloseable {
    /** Empty on a node that is alone. */
    private final Optional<ReplicatedQueues> queues;

    QueueReplicas(Optional<ReplicatedQueues> queues) {
        this.queues = queues;
    }

    public ReplicaClient client(Permissions permissions) {
        return new LocalReplicas(queues, permissions);
    }

    /**
     * Returns false while a node that has joined with an empty disk lacks the replicas that are
     * due.
     */
    public boolean isFilled() {
        return queues.map(ReplicatedQueues::isFilled).orElse(true);
    }

    /** Returns the troubles of this node's store of replicas. */
    public Optional<StoreCondition> condition() {
        return queues.map(all -> all.groups().condition());
    }

    /** Returns the groups whose queues have no leader. */
    public List<String> leaderless() {
        return groups(group -> group.leader().isEmpty());
    }

    /** Returns the groups whose queues have fewer current replicas than they should. */
    public List<String> incomplete() {
        return groups(
                group ->
                        group.nodes().stream()
                                        .filter(node -> !group.behind().contains(node))
                                        .count()
                                < group.size());
    }

    /** Returns the problem and its remedy, if a stream of a replica here has no space. */
    public Optional<String> lackOfSpace() {
        return queues.flatMap(ReplicatedQueues::lackOfSpace);
    }

    /** Returns the files that this node's replicas have found damaged, by stream. */
    public Map<String, List<String>> damagedFiles() {
        return queues.map(ReplicatedQueues::damagedFiles).orElse(Map.of());
    }

    /** Returns the log entries that each follower lacks, for each group that this node leads. */
    public Map<String, Map<String, Long>> lag() {
        return queues.map(ReplicatedQueues::lag).orElse(Map.of());
    }

    private List<String> groups(Predicate<ReplicaGroup> test) {
        return inUse().stream().filter(test).map(ReplicaGroup::id).toList();
    }

    /** Returns the groups that hold queues, sorted by id. */
    public List<ReplicaGroup> inUse() {
        return queues.stream()
                .flatMap(all -> LocalReplicas.describe(all, queue -> true).stream())
                .filter(group -> !group.queues().isEmpty())
                .toList();
    }

    /** Returns the groups that hold queues and have no majority among the members. It blocks. */
    public List<LostGroup> lost() {
        return queues.map(all -> new LostGroups(all).find()).orElse(List.of());
    }

    /** Continues a group from its best replica; without one, its queues start empty. It blocks. */
    public void recover(LostGroup group) {
        queues.ifPresent(all -> new LostGroups(all).recover(group));
    }

    /**
     * Returns whether either of a group's two nodes leaves its vote to the other in an orderly
     * stop.
     */
    public boolean outlastsStop(String group) {
        return queues.map(ReplicatedQueues::groups).stream()
                .anyMatch(
                        all ->
                                all.hosted().stream()
                                        .anyMatch(
                                                one ->
                                                        one.group().equals(group)
                                                                && all.allowsProxy(one)));
    }

    /** Returns the groups that have, or are to have, a replica on a node. */
    public List<String> groupsOn(String node) {
        return queues.stream()
                .flatMap(all -> all.groups().directory().all().stream())
                .map(GroupDirectory.KnownGroup::status)
                .filter(group -> Quorum.withoutSeat(group.target()).contains(node))
                .map(GroupStatus::id)
                .toList();
    }

    /**
     * Moves a group's replica off a node; returns false if no node can take it, or the group has no
     * leader. It blocks.
     */
    public boolean replace(String group, String node) {
        try {
            return queues.map(all -> all.groups().placements().replace(node, group::equals) > 0)
                    .orElse(false);
        } catch (MpregException e) {
            if (e.code() != ErrorCode.CONFLICT && e.code() != ErrorCode.UNAVAILABLE) {
                throw e;
            }
            return false;
        }
    }

    /** Hands over this node's leaderships. Its replicas follow until they are closed. */
    public void leave() {
        queues.ifPresent(all -> all.groups().leave());
    }

    /** Undoes {@link #leave}. */
    public void stay() {
        queues.ifPresent(all -> all.groups().stay());
    }

    @Override
    public void close() {
        queues.ifPresent(all -> all.groups().close());
    }
}
