package io.mpreg.engine.consensus;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.RequestHandler;
import io.mpreg.engine.consensus.raft.ConsensusFrames;
import io.mpreg.engine.consensus.raft.ReplicaHost;
import io.mpreg.engine.consensus.spi.Placement;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.consensus.spi.ReplicatedMachine;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.time.Platform;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The consensus groups of a cluster, on one of its nodes. Names with the same number of replicas
 * share a few groups, which are founded on demand.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ConsensusGroups implements AutoCloseable {
    /** The number of groups of each size. */
    private static final int SLOTS = 8;

    private static final byte[] DONE = new byte[0];

    private final Cluster cluster;
    private final ReplicaHost host;
    private final GroupDirectory directory;
    private final HostedReplicas replicas;
    private final SplittableRandom random;
    private final Map<FrameType, RequestHandler> handlers = new ConcurrentHashMap<>();

    /** The recent foundings by slot, which may have no leader yet. */
    private final Map<String, CompletableFuture<byte[]>> foundings = new ConcurrentHashMap<>();

    /**
     * Creates the groups of a node that has not joined its cluster yet.
     *
     * @param disk closed with the groups
     * @param replaceAfter the silence after which a replica is replaced; zero for never
     */
    public ConsensusGroups(
            Cluster cluster,
            Platform platform,
            MemoryAccount memory,
            ReplicaDisk disk,
            Duration replaceAfter,
            Function<ReplicaIdentity, ReplicatedMachine> machines) {
        this.cluster = cluster;
        this.random = new SplittableRandom(cluster.self().incarnation());
        this.directory = new GroupDirectory(cluster, ConsensusFrames.QUEUES.catalogKind());
        this.host =
                new ReplicaHost(
                        cluster,
                        ConsensusFrames.QUEUES,
                        platform,
                        memory,
                        replaceAfter,
                        this::token,
                        directory::nodesByLoad,
                        directory::announce,
                        new LongAdder());
        this.replicas = new HostedReplicas(host, disk, directory, machines);
    }

    /** Restores this node's replicas. */
    public void start() {
        onRequest(
                host.frames().join(),
                (from, request) ->
                        replicas.join(ReplicaIdentity.of(request)).thenApply(any -> DONE));
        onRequest(
                FrameType.REPLICA_FOUND,
                (from, request) -> {
                    BinaryReader in = BinaryReader.record(request);
                    return foundOnce(in.text(), (int) in.number());
                });
        onRequest(
                FrameType.REPLICA_PLACE,
                (from, request) -> {
                    BinaryReader in = BinaryReader.record(request);
                    return placeHere(in.text(), Placement.read(in));
                });
        onRequest(FrameType.REPLICA_SURVEY, (from, request) -> recovery().survey(request));
        onRequest(FrameType.REPLICA_SECEDE, (from, request) -> recovery().secede(request));
        replicas.start();
        directory.announceHost(true);
    }

    public GroupDirectory directory() {
        return directory;
    }

    /** Returns the commands of operators. */
    public GroupPlacements placements() {
        return new GroupPlacements(directory, this::place);
    }

    /** Returns the command for groups whose majority is gone for good. */
    public GroupRecovery recovery() {
        return new GroupRecovery(this, replicas, this::token);
    }

    /** Registers the handler of a request that this node may also {@link #ask} itself. */
    private void onRequest(FrameType type, RequestHandler handler) {
        handlers.put(type, handler);
        cluster.onRequest(type, handler);
    }

    /** Sends a request to any member, this one included. */
    CompletableFuture<byte[]> ask(Member to, FrameType type, byte[] request) {
        if (!to.equals(cluster.self())) {
            return cluster.ask(to, Lane.REPLICATION, type, request, ConsensusFrames.TIMEOUT);
        }
        CompletableFuture<byte[]> reply =
                CompletableFuture.completedFuture(request)
                        .thenCompose(
                                body ->
                                        Objects.requireNonNull(handlers.get(type))
                                                .answer(to, body));
        host.platform()
                .timers()
                .schedule(
                        ConsensusFrames.TIMEOUT,
                        () ->
                                reply.completeExceptionally(
                                        MpregException.of(
                                                ErrorCode.TIMED_OUT,
                                                "request '"
                                                        + type
                                                        + "' took too long; try again")));
        return reply;
    }

    /** Joins a future that depends on other members, and throws its own failure. */
    public <T> T await(CompletableFuture<T> future) {
        try {
            return cluster.await(future);
        } catch (CompletionException e) {
            throw e.getCause() instanceof MpregException known
                    ? MpregException.of(
                            known.code(),
                            String.valueOf(known.getMessage()),
                            known.details(),
                            known)
                    : e;
        }
    }

    /**
     * Returns the groups that may take a name, best first. While too few nodes are there to found
     * one, any of the size will do.
     */
    public List<GroupDirectory.KnownGroup> candidates(String name, int size) {
        List<GroupDirectory.KnownGroup> own = startingWith(slot(name, size));
        return own.isEmpty() && directory.load().size() < size ? startingWith(size + "-") : own;
    }

    private List<GroupDirectory.KnownGroup> startingWith(String prefix) {
        return directory.all().stream()
                .filter(group -> group.status().id().startsWith(prefix))
                .toList();
    }

    private static String slot(String name, int size) {
        return size + "-" + Math.floorMod(name.hashCode(), SLOTS) + "-";
    }

    /**
     * Has the first member of the view found a group for a name, which elects its leader shortly
     * afterwards.
     */
    public CompletableFuture<?> found(String name, int size) {
        return ask(
                directory.hosts().stream().findFirst().orElse(cluster.self()),
                FrameType.REPLICA_FOUND,
                BinaryWriter.record(out -> out.text(slot(name, size)).number(size)));
    }

    private CompletableFuture<byte[]> foundOnce(String slot, int size) {
        if (startingWith(slot).stream().anyMatch(group -> group.leader().isPresent())) {
            return CompletableFuture.completedFuture(DONE);
        }
        List<ReplicaId> founders =
                directory.nodesByLoad().stream()
                        .limit(size)
                        .map(node -> Map.entry(node, directory.leaderships(node)))
                        .sorted(Map.Entry.comparingByValue())
                        .map(node -> new ReplicaId(node.getKey(), token()))
                        .toList();
        if (founders.size() < size) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "fewer than "
                            + size
                            + " nodes take replicas, as the others are starting or stopping");
        }
        String id = groupId(slot, token());
        CompletableFuture<Boolean> begin = new CompletableFuture<>();
        // The first leader starts last, so that its first campaign finds the others.
        CompletableFuture<byte[]> founding =
                begin.thenCompose(
                                any ->
                                        CompletableFuture.allOf(
                                                founders.stream()
                                                        .skip(1)
                                                        .map(one -> invite(id, one, founders))
                                                        .toArray(CompletableFuture<?>[]::new)))
                        .handle((any, failure) -> true)
                        .thenCompose(any -> invite(id, founders.get(0), founders));
        CompletableFuture<byte[]> earlier = foundings.putIfAbsent(slot, founding);
        if (earlier != null) {
            return earlier;
        }
        begin.complete(true);
        return founding.whenComplete(
                (any, failure) ->
                        host.platform()
                                .timers()
                                .schedule(ConsensusFrames.TIMEOUT, () -> foundings.remove(slot)));
    }

    private CompletableFuture<byte[]> invite(
            String group, ReplicaId founder, List<ReplicaId> founders) {
        return cluster.member(founder.node())
                .map(
                        member ->
                                ask(
                                        member,
                                        host.frames().join(),
                                        new ReplicaIdentity(group, founder, 0, founders).toBytes()))
                .orElseGet(() -> CompletableFuture.completedFuture(DONE));
    }

    private void place(String group, Placement placement) {
        await(
                ask(
                        directory.leader(group).orElseThrow(() -> leaderless(group)),
                        FrameType.REPLICA_PLACE,
                        BinaryWriter.record(out -> placement.write(out.text(group)))));
    }

    private CompletableFuture<byte[]> placeHere(String group, Placement placement) {
        return replicas.of(group)
                .orElseThrow(() -> leaderless(group))
                .place(placement)
                .thenCompose(
                        stored ->
                                stored
                                        ? cluster.catalog().propagated().thenApply(any -> DONE)
                                        : CompletableFuture.failedFuture(leaderless(group)));
    }

    static String groupId(String slot, long token) {
        return slot + Long.toString(token >>> 24, Character.MAX_RADIX);
    }

    static MpregException leaderless(String group) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "replica group "
                        + group
                        + " has no leader now; try again when a majority of its nodes runs");
    }

    private synchronized long token() {
        return random.nextLong(1, Long.MAX_VALUE);
    }

    /** Reports each metric with its name. */
    public void metrics(BiConsumer<String, Supplier<? extends Number>> registry) {
        registry.accept("replicas.groups", () -> directory.all().size());
        registry.accept("replicas.leading", () -> directory.leaderships(cluster.self().node()));
        registry.accept(
                "replicas.leaderless",
                () -> directory.all().stream().filter(group -> group.leader().isEmpty()).count());
        registry.accept(
                "replicas.behind",
                () ->
                        directory.all().stream()
                                .mapToInt(group -> group.status().behind().size())
                                .sum());
        registry.accept("replicas.framesDropped", host.dropped()::sum);
    }

    /** Hands over this node's leaderships before it stops. Its replicas go on following. */
    public void leave() {
        directory.announceHost(false);
        replicas.leave();
    }

    /** Undoes {@link #leave}. */
    public void stay() {
        replicas.stay();
        directory.announceHost(true);
    }

    @Override
    public void close() {
        replicas.close();
    }
}
