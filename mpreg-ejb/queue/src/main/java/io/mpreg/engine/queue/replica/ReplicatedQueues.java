package io.mpreg.engine.queue.replica;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.consensus.ConsensusGroups;
import io.mpreg.engine.consensus.GroupDirectory;
import io.mpreg.engine.consensus.spi.AttachmentSource;
import io.mpreg.engine.consensus.spi.Leadership;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.consensus.spi.ReplicatedMachine;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueDefinitions;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueReplication;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.topic.QueueKind;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The replicated queues of a node in a cluster.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ReplicatedQueues implements QueueReplication {

    private static final Duration POLL = Duration.ofMillis(25);

    /** The time for which a creation waits for an election, before it founds another group. */
    private static final Duration ELECTION = Duration.ofSeconds(5);

    private static final Duration CREATION = Duration.ofSeconds(20);

    private final QueueContext shared;
    private final Cluster cluster;
    private final MemoryAccount memory;
    private final ReplicaDisk disk;
    private final Newcomer newcomer;
    private final ConsensusGroups groups;
    private final QueueDefinitions definitions;
    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();

    /** The machines whose queues are to be imported, by group. */
    private final Map<String, QueueMachine> restoring = new ConcurrentHashMap<>();

    private final Set<StreamFiles> streamFiles = ConcurrentHashMap.newKeySet();
    private volatile boolean previews;

    private final SerialLoop attaching;
    private final Map<String, LedQueues> led = new ConcurrentHashMap<>();

    /** Creates the replication, which {@link #start} starts. */
    public ReplicatedQueues(
            QueueContext shared, Cluster cluster, QueueDefinitions definitions, ReplicaDisk disk) {
        this.shared = shared;
        this.cluster = cluster;
        this.disk = disk;
        this.memory = shared.memory.account("replicas");
        this.attaching = cluster.workers().loop(16);
        this.groups =
                new ConsensusGroups(
                        cluster,
                        shared.platform,
                        memory,
                        disk,
                        shared.settings.replication().replaceAfter(),
                        this::machine);
        this.definitions = definitions;
        this.newcomer =
                new Newcomer(this, cluster, !shared.settings.replication().replaceAfter().isZero());
        this.previews = definitions.registry().isFresh();
        definitions.watch(
                (name, replicated) -> {
                    if (replicated) {
                        report(name);
                    }
                });
        groups.directory().onLeaderChange(group -> queuesOf(group).forEach(this::report));
    }

    /** Restores this node's replicas. Call it before the cluster starts. */
    public void start() {
        groups.elastic(this::followsCluster);
        groups.start(group -> !groupsRelyingOn(group).isEmpty());
        ReplicaStreamLogs.setAsideAllBut(disk, groups.hosted());
        definitions.registry().onCurrent(newcomer::review);
        Duration second = Duration.ofSeconds(1);
        cluster.workers().repeat(second, newcomer::review);
        cluster.workers().repeat(second, () -> groups.dissolveImported(this::isLedAndEmpty));

        cluster.workers().repeat(second, new OrphanedGroups(this, cluster)::tick);
        cluster.workers().repeat(second, new FormerGroups(this, cluster)::tick);
        cluster.workers()
                .repeat(
                        second,
                        new StreamHealing(groups, cluster.self().node(), streamFiles)::tick);
    }

    /**
     * Returns false while a node that has joined with an empty disk lacks the replicas that are
     * due.
     */
    public boolean isFilled() {
        return newcomer.review();
    }

    private void report(String name) {
        listeners.forEach(listener -> listener.accept(name));
    }

    private ReplicatedMachine machine(ReplicaIdentity identity, AttachmentSource attachments) {
        StreamFiles files =
                new StreamFiles(
                        identity.group(),
                        new ReplicaStreamLogs(disk, identity),
                        attachments,
                        cluster.workers().loop(1));
        streamFiles.add(files);
        QueueMachine machine = new QueueMachine(this, identity, previews, memory, files);
        if (previews) {
            restoring.put(identity.group(), machine);
        }
        return machine;
    }

    LedQueues attach(
            ReplicaIdentity identity,
            Leadership leadership,
            ReplicatedState.Contents contents,
            ReplicaStreamLogs logs) {
        LedQueues queues =
                new LedQueues(
                        shared,
                        new ReplicatedStore(shared, groups, identity, leadership, contents, logs),
                        contents.highestNumber(),
                        attaching);
        led.put(identity.group(), queues);
        queues.attach(leadership);
        return queues;
    }

    void detach(String group) {
        Optional.ofNullable(led.remove(group)).ifPresent(LedQueues::detach);
    }

    /** Forgets the files of a replica that has stopped. */
    void closed(StreamFiles files) {
        streamFiles.remove(files);
    }

    /** Returns the problem and its remedy, if a stream of a replica here has no space. */
    public Optional<String> lackOfSpace() {
        return streamFiles.stream()
                .flatMap(one -> one.condition().lackOfSpace().stream())
                .findAny();
    }

    /** Returns the files that the replicas here have found damaged, by stream. */
    public Map<String, List<String>> damagedFiles() {
        Map<String, List<String>> all = new TreeMap<>();
        streamFiles.forEach(one -> all.putAll(one.condition().damaged()));
        return all;
    }

    /** Returns the lag of the followers by node, for each group that this node leads. */
    public Map<String, Map<String, Long>> lag() {
        Map<String, Map<String, Long>> all = new TreeMap<>();
        led.forEach((group, queues) -> all.put(group, queues.store().lag()));
        return all;
    }

    public ConsensusGroups groups() {
        return groups;
    }

    public QueueDefinitions definitions() {
        return definitions;
    }

    Optional<String> groupOf(String queue) {
        return Optional.ofNullable(group(queue));
    }

    private @Nullable String group(String name) {
        KnownQueue queue = definitions.find(name);
        return queue != null && queue.home().replicated() ? queue.home().id() : null;
    }

    /** Returns the number of replicas that the queues of a group are defined with. */
    int sizeOf(String group) {
        return definitions
                .queuesAt(QueueHome.group(group))
                .mapToInt(queue -> queue.definition().settings().replicas())
                .findFirst()
                .orElse(0);
    }

    /** Returns the groups that the registry names as the home of a queue. */
    List<String> groupsInUse() {
        return definitions.homes().stream()
                .filter(QueueHome::replicated)
                .map(QueueHome::id)
                .toList();
    }

    /** Returns the groups in use whose data is in the replicas of a group. */
    List<String> groupsRelyingOn(String group) {
        return groupsInUse().stream()
                .filter(one -> groups.recovery().origin(one).equals(group))
                .toList();
    }

    /** Returns whether all queues of a group have their replicas from {@code auto} alone. */
    private boolean followsCluster(String group) {
        ReplicaSettings settings = shared.settings.replication();
        return settings.hasAuto()
                && definitions
                        .queuesAt(QueueHome.group(group))
                        .allMatch(
                                queue ->
                                        settings.isAuto(queue.name())
                                                && (queue.definition().auto()
                                                        || QueueKind.of(queue.name())
                                                                .isReserved()));
    }

    /* Such a queue would silence the proxy, and so stop the other queues of its group. */
    @Override
    public void admitNumber(String name) {
        if (cluster.members().size() == 1
                && groups.directory().all().stream()
                        .filter(group -> group.leader().isPresent())
                        .flatMap(group -> group.status().members().stream())
                        .anyMatch(ReplicaId::isProxy)) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "queue '"
                            + name
                            + "' cannot get a fixed number of replicas while this node confirms on one disk; start the other node",
                    Map.of("queue", name, "field", "replicas"));
        }
    }

    private boolean isLedAndEmpty(String group) {
        LedQueues queues = led.get(group);
        return queues != null
                && queues.isEmpty()
                && cluster.standing().isCurrent()
                && queuesOf(group).isEmpty();
    }

    List<String> queuesOf(String group) {
        return definitions.at(QueueHome.group(group));
    }

    @Override
    public boolean exists(String name) {
        return group(name) != null;
    }

    @Override
    public Optional<Member> leader(String name) {
        String group = group(name);
        return group == null ? Optional.empty() : groups.directory().leader(group);
    }

    @Override
    public Optional<Member> leaderOf(String group) {
        return groups.directory().leader(group);
    }

    @Override
    public void watch(Consumer<String> listener) {
        listeners.add(listener);
    }

    @Override
    public @Nullable LiveQueue find(String name) {
        String group = group(name);
        LedQueues queues = group == null ? null : led.get(group);
        return queues == null ? null : queues.find(name);
    }

    @Override
    public Collection<LiveQueue> all() {
        return led.values().stream().flatMap(queues -> queues.all().stream()).toList();
    }

    @Override
    public Map<String, LiveQueue> hosted(String name) {
        Map<String, LiveQueue> held = new TreeMap<>();
        led.forEach(
                (group, queues) ->
                        Optional.ofNullable(queues.find(name))
                                .ifPresent(queue -> held.put(group, queue)));
        return held;
    }

    @Override
    public Map<String, List<StoredQueue>> restored() {
        previews = false;
        Map<String, List<StoredQueue>> all = new TreeMap<>();
        restoring.forEach((group, machine) -> all.put(group, machine.restored()));
        restoring.clear();
        return all;
    }

    @Override
    public CompletableFuture<Boolean> has(String group, String name) {
        return Optional.ofNullable(led.get(group))
                .map(queues -> queues.has(name))
                .orElseGet(() -> CompletableFuture.failedFuture(notLeader(name)));
    }

    @Override
    public CompletableFuture<Boolean> create(String group, StoredQueue queue) {
        return leading(group, queue.name()).create(queue);
    }

    @Override
    public void remove(String group, LiveQueue queue) {
        leading(group, queue.name()).delete(queue);
    }

    @Override
    public void reopen(String group, LiveQueue rebuilt) {
        Optional.ofNullable(led.get(group))
                .ifPresentOrElse(
                        queues -> queues.reopen(rebuilt),
                        () -> rebuilt.depose(notLeader(rebuilt.name())));
    }

    private LedQueues leading(String group, String name) {
        return Optional.ofNullable(led.get(group)).orElseThrow(() -> notLeader(name));
    }

    @Override
    public int nodes() {
        return cluster.standing().quorum().places(cluster.members().size());
    }

    @Override
    public boolean takesThree() {
        return nodes() >= 3
                || groups.directory().all().stream()
                        .anyMatch(
                                group -> group.status().size() == 3 && group.leader().isPresent());
    }

    @Override
    public String chooseGroup(String name, int replicas) {
        long began = shared.platform.clock().nanos();
        String obstacle = "its replicas have elected no leader";
        Duration passed = Duration.ZERO;
        for (int polls = 0;
                passed.compareTo(CREATION) < 0 && polls < CREATION.dividedBy(POLL);
                polls++) {
            List<GroupDirectory.KnownGroup> candidates = groups.candidates(name, replicas);
            Optional<GroupDirectory.KnownGroup> ready =
                    candidates.stream().filter(group -> group.leader().isPresent()).findFirst();
            if (ready.isPresent()) {
                return ready.get().status().id();
            }
            if (candidates.isEmpty() || passed.compareTo(ELECTION) > 0) {
                if (nodes() < replicas) {
                    obstacle =
                            "the cluster has only the nodes "
                                    + cluster.members().stream().map(Member::node).toList();
                    break;
                }
                try {
                    groups.await(groups.found(name, replicas));
                } catch (MpregUnavailableException | MpregTimeoutException e) {
                    obstacle = String.valueOf(e.getMessage());
                }
            }
            CompletableFuture<Boolean> pause = new CompletableFuture<>();
            shared.platform.timers().schedule(POLL, () -> pause.complete(true));
            cluster.await(pause);
            passed = Duration.ofNanos(shared.platform.clock().nanos() - began);
        }
        throw MpregException.of(
                ErrorCode.UNAVAILABLE,
                "queue '"
                        + name
                        + "' cannot get "
                        + replicas
                        + " replicas now: "
                        + obstacle
                        + "; start the missing nodes, or ask for fewer replicas",
                Map.of("queue", name, "field", "replicas"));
    }

    private MpregException notLeader(String name) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "node '"
                        + cluster.self().node()
                        + "' does not lead queue '"
                        + name
                        + "' now; try again");
    }
}
