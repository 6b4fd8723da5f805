package io.mpreg.engine.consensus;

import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.consensus.GroupDirectory.KnownGroup;
import io.mpreg.engine.consensus.GroupDirectory.Mark;
import io.mpreg.engine.consensus.raft.RaftReplica;
import io.mpreg.engine.consensus.raft.ReplicaCondition;
import io.mpreg.engine.consensus.raft.ReplicaHost;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.consensus.spi.StoreCondition;
import io.mpreg.engine.journal.spi.StorageDamage;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The upkeep of a node's store of replicas. A damaged store is set aside as a whole, because a log
 * with a gap could break a promise that its replica has given. The leaders then fill the node as
 * after the loss of its disk.
 *
 * <p>A running node still votes and stores, and may hold the second copy of the latest messages. So
 * it waits until each of its groups can spare it, and of two damaged nodes the one with the lower
 * id goes first.
 *
 * <p><b>Threads.</b> Thread-safe. One worker at a time takes its steps.
 */
public final class StoreHealing {
    private static final Logger LOG = System.getLogger(StoreHealing.class.getName());
    private static final Duration TICK = Duration.ofSeconds(1);

    /** The ticks in which the other nodes learn of the damage, and this one of theirs. */
    private static final int NOTICE_TICKS = 4;

    private final ReplicaHost host;
    private final Cluster cluster;
    private final ReplicaDisk disk;
    private final HostedReplicas replicas;
    private final GroupDirectory directory;
    private volatile Predicate<String> inUse = group -> true;
    private volatile Optional<String> damage = Optional.empty();
    private volatile boolean closed;
    private CompletableFuture<?> change = CompletableFuture.completedFuture(true);
    private int sparedTicks;

    StoreHealing(
            ReplicaHost host, ReplicaDisk disk, HostedReplicas replicas, GroupDirectory directory) {
        this.host = host;
        this.cluster = host.cluster();
        this.disk = disk;
        this.replicas = replicas;
        this.directory = directory;
    }

    /** Reads a disk at the start; if it is damaged, an empty one in its place. */
    public static <T> T open(ReplicaDisk disk, Supplier<T> reading) {
        return open(disk, () -> {}, reading);
    }

    static <T> T open(ReplicaDisk disk, Runnable beforeSetAside, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (MpregException e) {
            if (!StorageDamage.is(e)) {
                throw e;
            }
            beforeSetAside.run();
            setAside(disk, String.valueOf(e.getMessage()));
            return reading.get();
        }
    }

    private static void setAside(ReplicaDisk disk, String damage) {
        LOG.log(
                Logger.Level.WARNING,
                "MPREG-3002: this node has moved a damaged store to {0}, and the other nodes fill a new one. Delete the old one once ''mpreg check'' passes. The damage: {1}",
                disk.setAside(),
                damage);
    }

    /** Begins the upkeep, with a test for the groups whose data counts. */
    void start(Predicate<String> used) {
        inUse = used;
        cluster.workers().repeat(TICK, this::step);
    }

    StoreCondition condition() {
        return new StoreCondition(damage, host.age().wasOutdated());
    }

    private void step() {
        // After a failed change the replicas have stopped, and the alert stays until the next
        // start.
        if (closed || !change.isDone() || change.isCompletedExceptionally()) {
            return;
        }
        boolean caughtUp = true;
        for (RaftReplica replica : replicas.all()) {
            String group = replica.identity().group();
            ReplicaCondition condition = replica.condition();
            directory.mark(Mark.ABSTAINS, group, condition.abstains());
            directory.mark(Mark.ORPHANED, group, condition.orphaned());
            replica.abandoned(
                    isAbandoned(group)
                            && (directory.holders(group).size() == 1
                                    || !directory.isSeated(group)));
            caughtUp &= condition.caughtUp() || isAbandoned(group);
            if (!condition.caughtUp()) {
                // The announcement may have come before the stamps by which it is judged.
                directory.find(group).map(KnownGroup::status).ifPresent(replicas::observe);
            }
            if (condition.wedged() && !replica.hasDiverged() && canSpare(group)) {
                LOG.log(
                        Logger.Level.WARNING,
                        "this node deletes its outdated replica of group {0} to make room for a new one",
                        group);
                var unused = replicas.discard(group);
            } else if (condition.learner()
                    && isAbandoned(group)
                    && directory.holders(group).size() == 1) {
                var unused = replicas.discard(group);
            }
        }
        directory.mark(Mark.FULL, "", disk.isFull());
        directory.mark(Mark.SET_ASIDE, "", disk.hasSetAside());
        heal(disk.scrub());
        if (change.isDone()) {
            host.age().tick(caughtUp);
        }
    }

    private void heal(Optional<String> found) {
        directory.mark(Mark.DAMAGED, "", found.isPresent());
        if (found.isEmpty() || closed) {
            damage = Optional.empty();
            return;
        }
        List<String> needing =
                replicas.all().stream()
                        .filter(replica -> !replica.isBroken())
                        .map(replica -> replica.identity().group())
                        .filter(
                                group ->
                                        !isAbandoned(group) && !(canSpare(group) && isFirst(group)))
                        .sorted()
                        .toList();
        damage =
                Optional.of(
                        found.get()
                                + (needing.isEmpty()
                                        ? " If this lasts, restart the node"
                                        : " The node fetches it again once the other replicas of "
                                                + needing
                                                + " are current. Start their nodes, and keep this one running until then"));
        sparedTicks = needing.isEmpty() ? sparedTicks + 1 : 0;
        if (sparedTicks > NOTICE_TICKS
                || (needing.isEmpty() && replicas.all().stream().anyMatch(RaftReplica::isBroken))) {
            sparedTicks = 0;
            change = replicas.startOver(() -> setAside(disk, found.get()));
        }
    }

    /** Returns whether a group is what a recovery has left behind. */
    private boolean isAbandoned(String group) {
        return directory.leader(group).isEmpty()
                && cluster.standing().isCurrent()
                && !inUse.test(group);
    }

    private boolean canSpare(String id) {
        KnownGroup group =
                directory.find(id).filter(known -> known.leader().isPresent()).orElse(null);
        if (group == null || !List.of(cluster.self().node()).containsAll(directory.behind(group))) {
            return false;
        }
        if (group.status().nodes().contains(Quorum.SEAT)) {
            // The turn goes with the store, so the partner must have it first.
            return cluster.witness().status().canSpare(cluster.self().node());
        }
        int members = group.status().nodes().size();
        // The one or two voters of a small cluster have everything in their copies of the registry
        // too.
        return members >= 3
                || (group.status().size() == 1 && members == cluster.standing().nodes().size());
    }

    private boolean isFirst(String group) {
        return directory.holders(group).stream()
                .noneMatch(
                        other ->
                                other.node().compareTo(cluster.self().node()) < 0
                                        && directory.has(other, Mark.DAMAGED, ""));
    }

    void close() {
        closed = true;
    }
}
