package io.mpreg.engine.queue.replica;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.consensus.ConsensusGroups;
import io.mpreg.engine.consensus.GroupDirectory;
import io.mpreg.engine.consensus.spi.Leadership;
import io.mpreg.engine.consensus.spi.ReplicaCodec;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.consensus.spi.ReplicatedMachine;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueReplication;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.store.RecordForms;
import io.mpreg.wire.bin.BinaryReader;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The replicated queues of a node in a cluster.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ReplicatedQueues implements QueueReplication {
    private static final FrameType CREATE = new FrameType(86, "create a replicated queue");
    private static final Duration POLL = Duration.ofMillis(25);

    /** The time for which a creation waits for an election, before it founds another group. */
    private static final Duration ELECTION = Duration.ofSeconds(5);

    private static final Duration CREATION = Duration.ofSeconds(20);

    private final QueueContext shared;
    private final Cluster cluster;
    private final MemoryAccount memory;
    private final ConsensusGroups groups;
    private final ReplicatedNames names;
    private final SerialExecutor<Runnable> attaching;
    private final Map<String, LedQueues> led = new ConcurrentHashMap<>();

    /** Creates the replication, which {@link ConsensusGroups#start} starts. */
    public ReplicatedQueues(QueueContext shared, Cluster cluster, ReplicaDisk disk) {
        this.shared = shared;
        this.cluster = cluster;
        this.memory = shared.memory.account("replicas");
        this.attaching =
                new SerialExecutor<>(
                        cluster.workers(),
                        16,
                        Integer.MAX_VALUE,
                        new SerialExecutor.Handler<>() {});
        this.groups =
                new ConsensusGroups(
                        cluster,
                        shared.platform,
                        memory,
                        disk,
                        shared.settings.replication().replaceAfter(),
                        this::machine);
        this.names = new ReplicatedNames(cluster, groups.directory(), shared.platform.timers());
        names.start();
        groups.onRequest(CREATE, (from, request) -> createHere(ReplicaCodec.read(request)));
    }

    private ReplicatedMachine machine(ReplicaIdentity identity) {
        return new QueueMachine(this, identity, names, memory);
    }

    LedQueues attach(
            ReplicaIdentity identity, Leadership leadership, ReplicatedState.Contents contents) {
        LedQueues queues =
                new LedQueues(
                        shared,
                        new ReplicatedStore(shared, groups, identity, leadership, contents),
                        contents.highestNumber(),
                        attaching::offer);
        led.put(identity.group(), queues);
        queues.attach(leadership);
        return queues;
    }

    void detach(String group) {
        Optional.ofNullable(led.remove(group)).ifPresent(LedQueues::detach);
    }

    public ConsensusGroups groups() {
        return groups;
    }

    Optional<String> groupOf(String queue) {
        return Optional.ofNullable(names.group(queue));
    }

    /** Returns the ids of the groups that pass a test and hold a queue. */
    public List<String> groupsInUse(Predicate<GroupDirectory.KnownGroup> test) {
        return groups.directory().all().stream()
                .filter(test)
                .map(group -> group.status().id())
                .filter(id -> !queuesOf(id).isEmpty())
                .toList();
    }

    List<String> queuesOf(String group) {
        return names.namesOf(group);
    }

    @Override
    public boolean exists(String name) {
        return names.group(name) != null;
    }

    @Override
    public Optional<Member> leader(String name) {
        String group = names.group(name);
        return group == null ? Optional.empty() : groups.directory().leader(group);
    }

    @Override
    public Set<String> names() {
        return names.all();
    }

    @Override
    public void watch(Consumer<String> listener) {
        names.watch(listener);
    }

    @Override
    public Optional<StoredQueue> definition(String name) {
        return names.definition(name);
    }

    @Override
    public List<String> makers() {
        return names.makers();
    }

    @Override
    public @Nullable LiveQueue find(String name) {
        String group = names.group(name);
        LedQueues queues = group == null ? null : led.get(group);
        return queues == null ? null : queues.find(name);
    }

    @Override
    public Collection<LiveQueue> all() {
        return led.values().stream().flatMap(queues -> queues.all().stream()).toList();
    }

    @Override
    public boolean delete(String name) {
        if (!exists(name)) {
            return false;
        }
        if (!groupOf(name).map(led::get).orElseThrow(() -> notLeader(name)).delete(name)) {
            throw notLeader(name);
        }
        cluster.await(cluster.catalog().propagated());
        return true;
    }

    @Override
    public boolean create(String name, QueueSettings settings, String maker) {
        int limit = shared.settings.maxQueues();
        if (names.all().size() >= limit) {
            throw MpregLimitException.of(
                    "the cluster has "
                            + limit
                            + " replicated queues, which is the limit (mpreg.queue.max-queues); delete one or raise the limit",
                    limit);
        }
        StoredQueue queue =
                new StoredQueue(
                        0,
                        name,
                        settings,
                        false,
                        List.of(new StoredQueue.StoredGroup(0, Optional.empty())),
                        List.of(),
                        maker);
        long began = shared.platform.clock().nanos();
        String obstacle = "its replicas have elected no leader";
        Duration passed = Duration.ZERO;
        for (int polls = 0;
                passed.compareTo(CREATION) < 0 && polls < CREATION.dividedBy(POLL);
                polls++) {
            List<String> candidates =
                    groupOf(name)
                            .map(List::of)
                            .orElseGet(
                                    () ->
                                            groups.candidates(name, settings.replicas()).stream()
                                                    .map(group -> group.status().id())
                                                    .toList());
            Optional<String> group =
                    candidates.stream()
                            .filter(id -> groups.directory().leader(id).isPresent())
                            .findFirst();
            boolean founds =
                    group.isEmpty()
                            && !exists(name)
                            && (candidates.isEmpty() || passed.compareTo(ELECTION) > 0);
            if (founds && cluster.members().size() < settings.replicas()) {
                obstacle =
                        "the cluster has only the nodes "
                                + cluster.members().stream().map(Member::node).toList();
                break;
            }
            try {
                if (group.isPresent()) {
                    return createIn(group.get(), queue);
                }
                if (founds) {
                    groups.await(groups.found(name, settings.replicas()));
                }
            } catch (MpregUnavailableException | MpregTimeoutException e) {
                obstacle = String.valueOf(e.getMessage());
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
                        + settings.replicas()
                        + " replicas now: "
                        + obstacle
                        + "; start the missing nodes, or ask for fewer replicas",
                Map.of("queue", name, "field", "replicas"));
    }

    private boolean createIn(String group, StoredQueue queue) {
        Member leader = groups.directory().leader(group).orElseThrow(() -> notLeader(queue.name()));
        byte[] request =
                ReplicaCodec.write(
                        out -> ReplicaCodec.putBytes(out.text(group), RecordForms.bytes(queue)));
        return Boolean.TRUE.equals(
                groups.await(
                        groups.ask(leader, CREATE, request).thenApply(reply -> reply[0] != 0)));
    }

    private CompletableFuture<byte[]> createHere(BinaryReader request) {
        LedQueues queues = led.get(request.text());
        StoredQueue queue = RecordForms.queue(ReplicaCodec.bytes(request));
        if (queues == null) {
            throw notLeader(queue.name());
        }
        return queues.create(queue)
                .thenCompose(
                        created -> {
                            names.report(queue.name());
                            return cluster.catalog()
                                    .propagated()
                                    .thenApply(any -> new byte[] {(byte) (created ? 1 : 0)});
                        });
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
