package io.mpreg.engine.queue.replica;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.consensus.GroupDirectory;
import io.mpreg.engine.consensus.GroupRecovery;
import io.mpreg.engine.consensus.spi.LogEnd;
import io.mpreg.engine.consensus.spi.LostGroup;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueHome;
import java.lang.System.Logger;
import java.util.List;

/**
 * The groups that hold queues and have no majority among the members, and their recovery.
 *
 * <p><b>Threads.</b> Thread-safe. Every method blocks.
 */
public record LostGroups(ReplicatedQueues replicas) {
    private static final Logger LOG = System.getLogger(LostGroups.class.getName());

    /** Returns the groups that need a recovery. */
    public List<LostGroup> find() {
        return replicas.groupsInUse().stream()
                .sorted()
                .filter(this::lacksMajority)
                .map(this::describe)
                .toList();
    }

    LostGroup describe(String group) {
        GroupRecovery recovery = replicas.groups().recovery();
        return new LostGroup(
                group, recovery.best(recovery.origin(group)), replicas.queuesOf(group));
    }

    /*
     * Counts the replicas that are present. An announced leader proves no majority, because it
     * keeps announcing itself for some seconds after losing its followers.
     */
    private boolean lacksMajority(String group) {
        GroupDirectory directory = replicas.groups().directory();
        int members =
                directory.all().stream()
                        .filter(
                                known ->
                                        known.status().id().equals(group)
                                                && known.leader().isPresent())
                        .mapToInt(known -> known.status().members().size())
                        .findFirst()
                        .orElseGet(() -> replicas.sizeOf(group));
        return !Quorum.isMajority(directory.votes(group), members) || directory.isStuck(group);
    }

    /**
     * Continues a group from its best replica; without one, its queues start empty in another
     * group.
     */
    public void recover(LostGroup group) {
        try {
            salvage(group);
        } catch (MpregTimeoutException stillRunning) {
            throw stillRunning;
        } catch (MpregException e) {
            LOG.log(
                    Logger.Level.WARNING,
                    "replica group {0} goes on without the stores that were set aside: {1}",
                    group.id(),
                    e.getMessage());
        }
        succeed(group);
    }

    /** Returns whether the best replica has, or has now got, all entries of the damaged ones. */
    boolean salvage(LostGroup group) {
        String origin = replicas.groups().recovery().origin(group.id());
        // If the id differs from 'origin', an interrupted recovery has already assigned the queues
        // to this successor group, while the replicas still belong to the old group, 'origin'. That
        // recovery has already tried the salvage (copying entries from the damaged stores), so it
        // is not repeated.
        return !origin.equals(group.id())
                || group.source()
                        .map(survivor -> replicas.groups().salvage().complete(survivor, origin))
                        .orElse(false);
    }

    void succeed(LostGroup group) {
        GroupRecovery recovery = replicas.groups().recovery();
        String origin = recovery.origin(group.id());
        List<KnownQueue> queues =
                replicas.groupsRelyingOn(origin).stream()
                        .flatMap(one -> replicas.definitions().queuesAt(QueueHome.group(one)))
                        .toList();
        if (queues.isEmpty()) {
            return;
        }

        String successor =
                group.source().isPresent()
                        ? recovery.successorOf(origin)
                        : replicas.chooseGroup(queues.get(0).name(), replicas.sizeOf(group.id()));
        FormerGroups.note(
                replicas.definitions().registry(),
                origin,
                group.source()
                        .map(survivor -> recovery.end(survivor, origin))
                        .orElse(new LogEnd(0, 0)));
        // Assign the queues to the successor group in the cluster's registry before that group is
        // started. If this node crashes in between, any other node can see the assignment and
        // complete the recovery.
        replicas.definitions().moveAll(queues, queue -> QueueHome.group(successor));
        group.source().ifPresent(survivor -> recovery.continueAt(survivor, origin, successor));
        LOG.log(
                Logger.Level.WARNING,
                "replica group {0} has lost its majority; its {1} queues continue in group {2}, {3}",
                group.id(),
                queues.size(),
                successor,
                group.source()
                        .map(survivor -> "from the replica on node '" + survivor.node() + "'")
                        .orElse("empty"));
    }
}
