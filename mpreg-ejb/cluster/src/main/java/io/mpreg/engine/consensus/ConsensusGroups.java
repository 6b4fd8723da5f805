package io.mpreg.engine.consensus;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.consensus.raft.ConsensusProtocol;
import io.mpreg.engine.consensus.raft.ReplicaHost;
import io.mpreg.engine.consensus.raft.StoreAge;
import io.mpreg.engine.consensus.spi.AttachmentSource;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.Placement;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.consensus.spi.ReplicatedMachine;
import io.mpreg.engine.consensus.spi.StoreCondition;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.time.Platform;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The consensus groups of a cluster, on one of its nodes. Names with the same number of replicas
 * share a few groups, which are founded on demand.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ConsensusGroups implements AutoCloseable {
    /** The least number of groups of each size. A larger cluster has one for each node to lead. */
    private static final int MIN_SLOTS = 8;

    /** The time for which a stopping node waits until its partner has the proxies. */
    private static final Duration PROXY_TIME = Duration.ofSeconds(5);

    private record Slot(String name, int size) {}

    private record Move(String group, Placement placement) {}

    private static final MemberQuestion<Slot, Nothing> FOUND =
            ConsensusProtocol.question(
                    FrameType.REPLICA_FOUND, BodyCodec.of(Slot.class), BodyCodec.NOTHING);
    private static final MemberQuestion<Move, Nothing> PLACE =
            ConsensusProtocol.question(
                    FrameType.REPLICA_PLACE, BodyCodec.of(Move.class), BodyCodec.NOTHING);

    private final Cluster cluster;
    private final ReplicaHost host;
    private final GroupDirectory directory;
    private final HostedReplicas replicas;
    private final StoreHealing healing;
    private final LogSalvage salvage;
    private final SplittableRandom random;
    private final Questions questions;
    private volatile Predicate<String> elastic = group -> false;

    /** The recent foundings by slot, which may have no leader yet. */
    private final Map<String, CompletableFuture<Nothing>> foundings = new ConcurrentHashMap<>();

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
            BiFunction<ReplicaIdentity, AttachmentSource, ReplicatedMachine> machines) {
        this.cluster = cluster;
        this.questions = cluster.questions();
        this.random = new SplittableRandom(cluster.self().incarnation());
        this.directory = new GroupDirectory(cluster, ConsensusProtocol.QUEUES.catalogKind());
        this.host =
                new ReplicaHost(
                        cluster,
                        ConsensusProtocol.QUEUES,
                        platform,
                        memory,
                        replaceAfter,
                        this::token,
                        directory::nodesWithSpace,
                        directory::newcomers,
                        group -> elastic.test(group),
                        new StoreAge(cluster, disk, "replicas", ConsensusProtocol.QUEUES),
                        directory::announce,
                        new LongAdder());
        this.replicas = new HostedReplicas(host, disk, directory, machines);
        this.salvage = new LogSalvage(host, disk, replicas, directory);
        this.healing = new StoreHealing(host, disk, replicas, directory);
    }

    /** Restores this node's replicas, with a test for the groups that hold queues. */
    public void start(Predicate<String> inUse) {
        questions.answerLater(
                host.frames().join(),
                (from, identity) -> replicas.join(identity).thenApply(any -> Nothing.VALUE));
        questions.answerLater(FOUND, (from, slot) -> foundOnce(slot.name, slot.size));
        questions.answerLater(PLACE, (from, move) -> placeHere(move.group, move.placement));
        recovery().serve();
        salvage.serve();
        replicas.start();
        healing.start(inUse);
        cluster.workers().repeat(Duration.ofSeconds(1), recovery()::separateDiverged);
        // Before the replicas run, the answer would be that this node has no files.
        questions.answerLater(ConsensusProtocol.FILES, (from, wanted) -> replicas.export(wanted));
        directory.announceHost(true);
    }

    /**
     * Sets the test for the groups whose queues need no more replicas than the cluster has nodes.
     */
    public void elastic(Predicate<String> groups) {
        elastic = groups;
    }

    /** Returns whether a group goes on with one of two nodes if the other stops in order. */
    public boolean allowsProxy(ReplicaIdentity replica) {
        return host.allowsProxy(replica);
    }

    /**
     * Ends the groups of imported replicas, with a test for those that this node leads and finds
     * empty.
     */
    public void dissolveImported(Predicate<String> empty) {
        recovery().dissolveImported(empty);
    }

    public LogSalvage salvage() {
        return salvage;
    }

    public StoreCondition condition() {
        return healing.condition();
    }

    /** Announces whether this node takes the replicas of nodes that have stopped in order. */
    public void announceNewcomer(boolean isNew) {
        directory.mark(GroupDirectory.Mark.NEWCOMER, "", isNew);
    }

    public GroupDirectory directory() {
        return directory;
    }

    /** Returns the replicas on this node. */
    public List<ReplicaIdentity> hosted() {
        return replicas.identities();
    }

    /** Returns the commands of operators. */
    public GroupPlacements placements() {
        return new GroupPlacements(directory, cluster.standing().quorum(), this::place);
    }

    /** Returns the command for groups whose majority is gone for good. */
    public GroupRecovery recovery() {
        return new GroupRecovery(questions, directory, replicas, this::token);
    }

    /** Joins a future that depends on other members, and throws its own failure. */
    public <T> T await(CompletableFuture<T> future) {
        return questions.await(future);
    }

    /** Waits for a block of a file from another node's replica of a group. */
    public MachineFiles.Block fetch(String node, String group, int file, long from) {
        Member member =
                cluster.member(node)
                        .orElseThrow(
                                () ->
                                        MpregException.of(
                                                ErrorCode.UNAVAILABLE,
                                                "node '" + node + "' is not in the cluster"));
        return await(
                questions.ask(
                        member,
                        ConsensusProtocol.FILES,
                        new ConsensusProtocol.WantedBlock(group, file, from)));
    }

    /**
     * Returns the groups that may take a name, best first. While too few nodes are there to found
     * one, any of the size will do.
     */
    public List<GroupDirectory.KnownGroup> candidates(String name, int size) {
        List<GroupDirectory.KnownGroup> own = startingWith(slot(name, size));
        Quorum quorum = cluster.standing().quorum();
        Set<String> hosts = directory.load().keySet();
        boolean few =
                isForPair(quorum, size) ? !hosts.containsAll(quorum.voters()) : hosts.size() < size;
        return own.isEmpty() && few ? startingWith(size + "-") : own;
    }

    private List<GroupDirectory.KnownGroup> startingWith(String prefix) {
        return directory.all().stream()
                .filter(group -> group.status().id().startsWith(prefix))
                .toList();
    }

    private String slot(String name, int size) {
        int slots = Math.max(MIN_SLOTS, directory.hosts().size());
        return size + "-" + Math.floorMod(name.hashCode(), slots) + "-";
    }

    /**
     * Has the first member of the view found a group for a name, which elects its leader shortly
     * afterwards.
     */
    public CompletableFuture<?> found(String name, int size) {
        return questions.ask(
                directory.hosts().stream().findFirst().orElse(cluster.self()),
                FOUND,
                new Slot(slot(name, size), size));
    }

    private CompletableFuture<Nothing> foundOnce(String slot, int size) {
        if (startingWith(slot).stream().anyMatch(group -> group.leader().isPresent())) {
            return CompletableFuture.completedFuture(Nothing.VALUE);
        }
        List<ReplicaId> founders = founders(size);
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
        CompletableFuture<Nothing> founding =
                begin.thenCompose(
                                any ->
                                        Futures.forAll(
                                                founders.subList(1, size),
                                                one -> invite(id, one, founders)))
                        .handle((any, failure) -> true)
                        .thenCompose(any -> invite(id, founders.get(0), founders));
        CompletableFuture<Nothing> earlier = foundings.putIfAbsent(slot, founding);
        if (earlier != null) {
            return earlier;
        }
        begin.complete(true);
        return founding.whenComplete(
                (any, failure) ->
                        host.platform()
                                .timers()
                                .schedule(ConsensusProtocol.TIMEOUT, () -> foundings.remove(slot)));
    }

    private static boolean isForPair(Quorum quorum, int size) {
        return size == 3 && quorum.isSeated() && !quorum.outgrown() && quorum.voters().size() == 2;
    }

    /* A partner that is away misses its invitation, and is later filled as after the loss of its disk. */
    private List<ReplicaId> founders(int size) {
        Quorum quorum = cluster.standing().quorum();
        Stream<String> names =
                isForPair(quorum, size)
                        ? Stream.concat(
                                        directory.founders(size).stream()
                                                .filter(quorum.voters()::contains),
                                        quorum.names().stream())
                                .distinct()
                        : directory.founders(size).stream();
        return names.map(
                        name ->
                                new ReplicaId(
                                        name, name.equals(Quorum.SEAT) ? quorum.seat() : token()))
                .toList();
    }

    private CompletableFuture<Nothing> invite(
            String group, ReplicaId founder, List<ReplicaId> founders) {
        return cluster.member(founder.node())
                .map(
                        member ->
                                questions.ask(
                                        member,
                                        host.frames().join(),
                                        new ReplicaIdentity(group, founder, 0, founders)))
                .orElseGet(() -> CompletableFuture.completedFuture(Nothing.VALUE));
    }

    private void place(String group, Placement placement) {
        Member leader = directory.leader(group).orElseThrow(() -> leaderless(group));
        questions.await(questions.ask(leader, PLACE, new Move(group, placement)));
    }

    private CompletableFuture<Nothing> placeHere(String group, Placement placement) {
        return replicas.of(group)
                .orElseThrow(() -> leaderless(group))
                .place(placement)
                .thenCompose(
                        stored ->
                                stored
                                        ? cluster.catalog()
                                                .propagated()
                                                .thenApply(any -> Nothing.VALUE)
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
        cluster.await(
                cluster.workers()
                        .until(() -> hosted().stream().noneMatch(this::awaitsProxy), PROXY_TIME),
                PROXY_TIME);
    }

    private boolean awaitsProxy(ReplicaIdentity mine) {
        return allowsProxy(mine)
                && directory.hosts().stream().anyMatch(directory.holders(mine.group())::contains)
                && directory.find(mine.group()).stream()
                        .flatMap(group -> group.status().members().stream())
                        .noneMatch(one -> one.isProxy() && !one.equals(mine.self().proxy()));
    }

    /** Undoes {@link #leave}. */
    public void stay() {
        replicas.stay();
        directory.announceHost(true);
    }

    @Override
    public void close() {
        healing.close();
        replicas.close();
    }
}
