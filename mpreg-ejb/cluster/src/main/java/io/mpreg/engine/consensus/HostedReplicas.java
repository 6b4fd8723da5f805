package io.mpreg.engine.consensus;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.consensus.log.LogRecovery;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.raft.ConsensusProtocol;
import io.mpreg.engine.consensus.raft.RaftReplica;
import io.mpreg.engine.consensus.raft.ReplicaHost;
import io.mpreg.engine.consensus.raft.SoleVoter;
import io.mpreg.engine.consensus.spi.AttachmentSource;
import io.mpreg.engine.consensus.spi.Finding;
import io.mpreg.engine.consensus.spi.GroupStatus;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.consensus.spi.ReplicatedMachine;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The replicas on this node: their creation, their frames and their end. The disk is opened for the
 * first one.
 *
 * <p><b>Threads.</b> Thread-safe. Replicas are added and removed one at a time, on workers.
 */
final class HostedReplicas {
    private static final Logger LOG = System.getLogger(HostedReplicas.class.getName());
    private static final Duration STOP = Duration.ofSeconds(5);

    private final ReplicaHost host;
    private final Cluster cluster;
    private final ReplicaDisk disk;
    private final GroupDirectory directory;
    private final BiFunction<ReplicaIdentity, AttachmentSource, ReplicatedMachine> machines;
    private final Map<Long, RaftReplica> byToken = new ConcurrentHashMap<>();
    private final AtomicReference<CompletableFuture<?>> lastChange =
            new AtomicReference<>(CompletableFuture.completedFuture(null));
    private boolean opened;
    private boolean closed;

    HostedReplicas(
            ReplicaHost host,
            ReplicaDisk disk,
            GroupDirectory directory,
            BiFunction<ReplicaIdentity, AttachmentSource, ReplicatedMachine> machines) {
        this.host = host;
        this.cluster = host.cluster();
        this.disk = disk;
        this.directory = directory;
        this.machines = machines;
    }

    void start() {
        cluster.onFrame(host.frames().raft(), this::receive);
        cluster.onFrame(
                host.frames().unknown(),
                (from, bytes, offset, length) -> {
                    BinaryReader in = BinaryReader.record(bytes, offset, length);
                    RaftReplica replica = byToken.get(in.number());
                    if (replica != null) {
                        replica.unknown(new ReplicaId(from.node(), in.number()));
                    }
                });
        cluster.questions()
                .answer(
                        host.frames().fetch(),
                        wanted ->
                                Objects.requireNonNull(
                                                byToken.get(wanted.token()), "the replica is gone")
                                        .fetch(wanted.refs()));
        // In place of a damaged store, the first replica opens a new one; there may be no room yet.
        StoreHealing.open(
                        disk,
                        cluster.witness()::erase,
                        () -> disk.exists() ? open() : List.<ReplicaLog>of())
                .forEach(this::run);
        host.age().start();
        directory.start(this::observe);
    }

    private synchronized List<ReplicaLog> open() {
        List<ReplicaLog> logs = LogRecovery.open(disk);
        opened = true;
        for (ReplicaLog log : logs) {
            String node = log.identity().self().node();
            if (!node.equals(cluster.self().node())) {
                throw MpregException.of(
                        ErrorCode.BAD_CONFIGURATION,
                        "the data folder holds replicas of node '"
                                + node
                                + "', but this is node '"
                                + cluster.self().node()
                                + "'; set mpreg.node.id back, or move the folder 'replicas' away");
            }
        }
        return logs;
    }

    private void run(ReplicaLog log) {
        RaftReplica replica = new RaftReplica(host, log, machines.apply(log.identity(), log));
        replica.start(() -> byToken.put(log.identity().self().token(), replica));
    }

    private void receive(Member from, byte[] bytes, int offset, int length) {
        BinaryReader in = BinaryReader.record(bytes, offset, length);
        long token = in.number();
        long sender = in.number();
        long group = in.number();
        RaftReplica replica = byToken.get(token);
        if (replica != null && replica.identity().groupHash() == group) {
            replica.receive(new ReplicaId(from.node(), sender), in, length);
        } else if (Objects.requireNonNull(lastChange.get()).isDone()) {
            // Each further frame of the sender gets the same answer.
            cluster.sendBestEffort(
                    from,
                    Lane.REPLICATION,
                    host.frames().unknown(),
                    BinaryWriter.record(out -> out.number(sender).number(token)));
        }
    }

    Optional<RaftReplica> of(String group) {
        return byToken.values().stream()
                .filter(replica -> replica.identity().group().equals(group))
                .findAny();
    }

    /** Answers a request for a block of a file. */
    CompletableFuture<MachineFiles.Block> export(ConsensusProtocol.WantedBlock wanted) {
        return of(wanted.group())
                .map(replica -> replica.export(wanted.file(), wanted.from()))
                .orElseGet(() -> CompletableFuture.completedFuture(MachineFiles.Block.UNKNOWN));
    }

    /** Creates a replica, in place of an earlier one of its group. */
    CompletableFuture<?> join(ReplicaIdentity identity) {
        return inTurn(
                () ->
                        removeIf(
                                        identity.group(),
                                        old ->
                                                old.identity().since() < identity.since()
                                                        && agreesWithLeader(old))
                                .thenRunAsync(
                                        () ->
                                                create(
                                                        identity.group(),
                                                        () -> ReplicaLog.create(disk, identity)),
                                        cluster.workers()));
    }

    /** Creates the only replica of a new group, which begins with an image at a log index. */
    CompletableFuture<?> found(String group, long index, MachineImage image) {
        ReplicaId self = new ReplicaId(cluster.self().node(), host.tokens().getAsLong());
        return inTurn(
                () ->
                        CompletableFuture.runAsync(
                                () ->
                                        create(
                                                group,
                                                () ->
                                                        SoleVoter.found(
                                                                disk, group, self, index, image)),
                                cluster.workers()));
    }

    /** Turns this node's replica of a group into the only one of a new group. */
    CompletableFuture<?> secede(String group, String successor) {
        return inTurn(() -> secede(existing(group), successor));
    }

    /** Does the same for a replica that has diverged, unless that is done. */
    CompletableFuture<?> separate(RaftReplica replica, String successor) {
        return inTurn(
                () ->
                        byToken.containsValue(replica)
                                ? secede(replica, successor)
                                : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<?> secede(RaftReplica replica, String successor) {
        String group = replica.identity().group();
        return replica.secede(successor)
                .whenComplete(
                        (log, failure) -> {
                            if (!replica.identity().group().equals(group)) {
                                directory.withdraw(group);
                            }
                        })
                .thenAccept(this::run);
    }

    /** Stops this node's replica of a group, changes its log on a worker, and starts it again. */
    CompletableFuture<?> edit(String group, Consumer<ReplicaLog> change) {
        return inTurn(
                () ->
                        existing(group)
                                .stop()
                                .thenAcceptAsync(
                                        log -> {
                                            try {
                                                change.accept(log);
                                            } finally {
                                                run(log);
                                            }
                                        },
                                        cluster.workers()));
    }

    private RaftReplica existing(String group) {
        return of(group)
                .orElseThrow(() -> MpregRequestException.notFound("replica of group", group));
    }

    /** Returns the groups that have a replica here. */
    List<String> groups() {
        return identities().stream().map(ReplicaIdentity::group).toList();
    }

    List<ReplicaIdentity> identities() {
        return byToken.values().stream().map(RaftReplica::identity).toList();
    }

    /** Deletes this node's replica of a group. */
    CompletableFuture<?> discard(String group) {
        return inTurn(() -> removeIf(group, any -> true));
    }

    List<RaftReplica> all() {
        return List.copyOf(byToken.values());
    }

    /**
     * Hands over and stops all replicas, runs an action that empties the disk, and begins without
     * any.
     */
    CompletableFuture<?> startOver(Runnable emptying) {
        return inTurn(
                () ->
                        Futures.forAll(all(), RaftReplica::leave)
                                .thenCompose(left -> Futures.forAll(all(), RaftReplica::abandon))
                                .handleAsync(
                                        (stopped, failure) -> {
                                            cluster.witness().erase();
                                            groups().forEach(directory::withdraw);
                                            synchronized (this) {
                                                emptying.run();
                                                opened = false;
                                                // Only now may the others hear that these replicas
                                                // are lost.
                                                byToken.clear();
                                            }
                                            return true;
                                        },
                                        cluster.workers()));
    }

    private synchronized void create(String group, Supplier<ReplicaLog> stored) {
        if (closed) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, "node '" + cluster.self().node() + "' is stopping");
        }
        if (!opened) {
            open().forEach(this::run);
        }
        if (of(group).isEmpty()) {
            ReplicaLog log = stored.get();
            host.age().stampIfNew();
            run(log);
        }
    }

    /* A committed list of members that is later than a replica and lacks it proves its removal. */
    void observe(GroupStatus status) {
        of(status.id()).ifPresent(this::agreesWithLeader);
        Predicate<RaftReplica> removed =
                mine ->
                        status.membersIndex() > mine.identity().since()
                                && !status.members().contains(mine.identity().self())
                                && mine.inspect(status) == Finding.INTACT;
        if (of(status.id()).filter(removed).isPresent()) {
            inTurn(() -> removeIf(status.id(), removed));
        }
    }

    /* A leader sends no frames to a replica that it has replaced, or that is younger than its copy. */
    private boolean agreesWithLeader(RaftReplica replica) {
        Finding finding =
                directory
                        .find(replica.identity().group())
                        .map(GroupDirectory.KnownGroup::status)
                        .filter(GroupStatus::leading)
                        .map(replica::inspect)
                        .orElse(Finding.PENDING);
        if (finding == Finding.RESTORED) {
            replica.diverge();
        }
        return finding == Finding.INTACT;
    }

    private CompletableFuture<?> removeIf(String group, Predicate<RaftReplica> condition) {
        RaftReplica replica = of(group).filter(condition).orElse(null);
        if (replica == null) {
            return CompletableFuture.completedFuture(null);
        }
        return replica.close(true)
                .thenRun(
                        () -> {
                            byToken.remove(replica.identity().self().token());
                            directory.withdraw(group);
                        });
    }

    private CompletableFuture<?> inTurn(Supplier<CompletableFuture<?>> change) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        return Objects.requireNonNull(lastChange.getAndSet(done))
                .thenCompose(any -> change.get().thenApply(result -> true))
                .whenComplete(
                        (any, failure) -> {
                            if (failure != null) {
                                LOG.log(
                                        Logger.Level.WARNING,
                                        "a replica cannot be added or removed: {0}",
                                        Futures.unwrap(failure));
                            }
                            done.complete(true);
                        });
    }

    /** Hands over all leaderships, and takes no new replica. */
    void leave() {
        synchronized (this) {
            closed = true;
        }
        awaitAll(replica -> replica.leave());
    }

    synchronized void stay() {
        closed = false;
        byToken.values().forEach(replica -> replica.stay());
    }

    void close() {
        try {
            leave();
            awaitAll(replica -> replica.close(false));
        } finally {
            disk.close();
        }
    }

    private void awaitAll(Function<RaftReplica, CompletableFuture<Void>> action) {
        CompletableFuture<Void> all = Futures.forAll(byToken.values(), action);
        Timers.Timer limit = host.platform().timers().schedule(STOP, () -> all.complete(null));
        cluster.await(all);
        limit.cancel();
    }
}
