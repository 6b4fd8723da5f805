package io.mpreg.engine.queue;

import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.DefinitionGate;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.cluster.ClusterQueues;
import io.mpreg.engine.queue.cluster.OwnerRequests;
import io.mpreg.engine.queue.cluster.consume.ConsumerRequest;
import io.mpreg.engine.queue.cluster.consume.RoamingConsumer;
import io.mpreg.engine.queue.cluster.directory.OldFolder;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.cluster.directory.SharedQueueEditor;
import io.mpreg.engine.queue.cluster.send.ParkedSends;
import io.mpreg.engine.queue.cluster.send.SendOptions;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueDefinitions;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.host.OwnQueues;
import io.mpreg.engine.queue.host.QueueEditor;
import io.mpreg.engine.queue.host.ServedQueues;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.replica.ReplicatedQueues;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.QueueHolds;
import io.mpreg.engine.queue.v050.OlderOwners;
import io.mpreg.engine.registry.spi.SharedRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queues of a cluster, as one member reaches them. Names that are not shared are left to a
 * {@link LonePlacement}.
 */
final class ClusterPlacement implements QueuePlacement {

    private final ServedQueues served;
    private final LonePlacement lone;
    private final QueueReplicas replicas;
    private final ClusterQueues cluster;

    /**
     * Recovers the node's own queues and its replicas, before the cluster starts.
     *
     * @param disk the disk of the replicas, which is closed with them
     */
    ClusterPlacement(
            QueueContext shared,
            Cluster members,
            SharedRegistry registry,
            ReplicaDisk disk,
            Gate gate,
            BiConsumer<String, Supplier<? extends Number>> metrics) {
        OwnQueues own = new OwnQueues(shared, members.catalog().names("queue"));
        QueueDefinitions definitions = new QueueDefinitions(registry, shared.settings.queue());
        ReplicatedQueues replicated = new ReplicatedQueues(shared, members, definitions, disk);
        served = new ServedQueues(shared, own, replicated);
        lone = new LonePlacement(served);
        replicas = new QueueReplicas(Optional.of(replicated));
        try {
            replicated.groups().metrics(metrics);
            replicated.start();
            List<Integer> foreign = own.unlistForeign();
            cluster =
                    new ClusterQueues(
                            new OwnerContext(
                                    members,
                                    shared,
                                    served,
                                    definitions,
                                    gate,
                                    shared.memory.account("queue.cluster")),
                            this::declare);
            OwnerOperation.serveAll(
                    cluster.requests, caller -> new QueueAdministration(this, caller));
            cluster.metrics(metrics);
            cluster.dropWhenCurrent(foreign);
        } catch (RuntimeException | Error e) {
            try (own;
                    replicas) {
                throw e;
            }
        }
    }

    @Override
    public ServedQueues served() {
        return served;
    }

    @Override
    public QueueReplicas replicas() {
        return replicas;
    }

    @Override
    public Optional<String> node() {
        return Optional.of(cluster.context.cluster().self().node());
    }

    @Override
    public boolean isShared(String name) {
        served.own().checkOpen();
        return cluster.directory.isShared(name);
    }

    @Override
    public boolean exists(String name) {
        return isShared(name) ? cluster.directory.has(name) : lone.exists(name);
    }

    @Override
    public Stream<String> names() {
        return Stream.concat(
                        lone.names().filter(name -> !isShared(name)),
                        cluster.directory.names().stream())
                .distinct();
    }

    @Override
    public Optional<QueueSettings> settings(String name) {
        return isShared(name)
                ? known(name).map(queue -> queue.definition().settings())
                : lone.settings(name);
    }

    private Optional<KnownQueue> known(String name) {
        return Optional.ofNullable(cluster.directory.find(name));
    }

    @Override
    public boolean create(QueueSpec spec, @Nullable Permissions by) {
        String name = spec.name();
        QueueSettings settings = served.settings(spec, by);
        boolean inRegistry =
                (settings.replicas() > 1 && served.own().find(name) == null) || isShared(name);
        if (!inRegistry) {
            return lone.create(spec, by);
        }
        boolean created = cluster.creation.create(spec, settings, by);
        // The application asks for one replica and the queue starts with one, but the setting
        // mpreg.queue.replicas=auto covers it and raises that to three once the cluster allows.
        // Only warn: a refusal would break an application that works without the setting.
        if (created
                && spec.replicas().orElse(0) == 1
                && settings.durability() == Durability.DISK
                && served.shared().settings.replication().isAuto(name)) {
            System.getLogger(ClusterPlacement.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "queue ''{0}'' asks for one replica, but mpreg.queue.replicas=auto gives it three; to keep one, put the rule ''{0}=1'' before it",
                            name);
        }
        return created;
    }

    @Override
    public boolean create(String name, QueueSubscription subscription, int least) {
        int copies =
                Math.max(
                        least,
                        served.replication()
                                .replicas(served.shared().settings.replication(), name));
        return cluster.creation.create(StoredQueue.fresh(name, subscription, copies), null);
    }

    @Override
    public LiveQueue restore(String name, QueueSubscription subscription) {
        LiveQueue queue = lone.restore(name, subscription);
        // A subscription is being migrated from an earlier release, before the node joins its
        // cluster. Introduce its queue to the registry now, so that it is among the queues that the
        // node reports on joining. QueueKeeper's periodic check would introduce it too late for
        // that.
        cluster.context
                .definitions()
                .introduce(cluster.context.here(), List.of(queue.definition()));
        return queue;
    }

    @Override
    public Optional<QueueSubscription> subscription(String name) {
        return known(name).flatMap(queue -> queue.definition().subscription());
    }

    @Override
    public List<QueueBinding> bindingsOf(String name) {
        return known(name).map(queue -> queue.definition().bindings()).orElse(List.of());
    }

    @Override
    public void awaitKnown(String name) {
        cluster.creation.awaitKnown(name);
    }

    @Override
    public void watch(Consumer<String> listener) {
        cluster.directory.watch(listener);
    }

    @Override
    public boolean areAllPresent() {
        return cluster.context.cluster().standing().away().isEmpty();
    }

    @Override
    public boolean isPresent(String node) {
        return cluster.context.cluster().member(node).isPresent();
    }

    @Override
    public @Nullable LiveQueue servedHere(String name) {
        return cluster.directory.served(name);
    }

    @Override
    public @Nullable LiveQueue pinServed(String name) {
        return cluster.directory.pin(name);
    }

    @Override
    public Optional<QueueLocation> locate(String name) {
        return Optional.of(cluster.directory.locate(name));
    }

    @Override
    public boolean createAs(StoredQueue fresh) {
        return cluster.creation.create(fresh, null);
    }

    @Override
    public boolean isWithMajority() {
        return cluster.context.registry().isWritable();
    }

    @Override
    public void announceTemporaries() {
        cluster.context.await(cluster.context.cluster().catalog().propagated());
    }

    @Override
    public void awaitCreation(String name) {
        cluster.sends.awaitCreation(name);
    }

    @Override
    public Optional<QueueEditor> editor(String name) {
        return isShared(name)
                ? cluster.creation
                        .awaitPresent(name)
                        .map(
                                queue ->
                                        new SharedQueueEditor(
                                                cluster.context, cluster.creation, queue))
                : lone.editor(name);
    }

    @Override
    public CompletableFuture<SendReceipt> send(
            String name, QueueSend send, SendOptions options, boolean drive) {
        return isShared(name)
                ? cluster.sends.send(name, send, options, drive)
                : lone.send(name, send, options, drive);
    }

    @Override
    public void checkRoom(String name, int size, boolean park, Supplier<QueueSend> copy) {
        if (isShared(name)) {
            cluster.sends.checkRoom(name, size, park, copy);
        } else {
            lone.checkRoom(name, size, park, copy);
        }
    }

    @Override
    public void requireStamps() {
        OlderOwners.requireNone(cluster.context.cluster().releaseGate(), hasJoined());
    }

    @Override
    public <T> T awaitSend(CompletableFuture<T> sent) {
        return sent.isDone() || cluster.sends.isIdle() ? lone.awaitSend(sent) : await(sent);
    }

    @Override
    public boolean hasDeclared() {
        return cluster.bindings.isDone();
    }

    @Override
    public boolean hasJoined() {
        return cluster.context.registry().isReady();
    }

    @Override
    public boolean lacksBindings() {
        return !cluster.context.registry().hasBeenCurrent() && !knowsAll();
    }

    @Override
    public boolean knowsAll() {
        return cluster.gate.isOpen();
    }

    @Override
    public <T> CompletableFuture<T> whenKnown(int size, Supplier<CompletableFuture<T>> routing) {
        return knowsAll() ? routing.get() : cluster.gate.pass(size, routing);
    }

    @Override
    public boolean hasOwner(String name) {
        return cluster.directory.locate(name).owner() != null;
    }

    @Override
    public double drainTime(String name) {
        LiveQueue queue = served.find(name);
        return queue == null || queue.settings().replicas() > 1
                ? cluster.loads.drainTime(name)
                : lone.drainTime(name);
    }

    @Override
    public @Nullable LiveQueue pinOwn(String name) {
        return isShared(name) ? cluster.directory.pinOwn(name) : lone.pinOwn(name);
    }

    @Override
    public @Nullable LiveQueue pinDestination(String name) {
        return isShared(name)
                ? cluster.sends.parking().pinDestination(name)
                : lone.pinDestination(name);
    }

    @Override
    public LiveQueue pinUnroutable() {
        return Objects.requireNonNull(pinDestination(QueueEngineSettings.UNROUTABLE));
    }

    @Override
    public ParkedSends parking() {
        return cluster.sends.parking();
    }

    @Override
    public QueueHolds openHolds() {
        return cluster.holds;
    }

    @Override
    public ConsumerScope newConsumerScope() {
        ConsumerScope local = lone.newConsumerScope();
        Map<String, RoamingConsumer> roaming = new ConcurrentHashMap<>();
        return request ->
                isShared(request.spec().queue()) ? roam(request, roaming) : local.attach(request);
    }

    private NodeConsumer roam(ConsumerRequest request, Map<String, RoamingConsumer> roaming) {
        String queue = request.spec().queue();
        QueueArguments.check(queue);
        awaitCreation(queue);
        cluster.creation.join(queue, request.spec().group().orElse(""));
        RoamingConsumer consumer = cluster.consumers.start(request, roaming.get(request.id()));
        RoamingConsumer replaced = roaming.put(request.id(), consumer);
        if (replaced != null) {
            replaced.end(ConsumerEnd.LOST);
        }
        if (roaming.size() % ConsumerScope.TIDY_EVERY == 0) {
            roaming.values().removeIf(RoamingConsumer::isGone);
        }
        return consumer;
    }

    @Override
    public <R> CompletableFuture<R> atOwner(OwnerRequests.Call<?, R> call) {
        return isShared(call.queue()) ? cluster.requests.run(call) : lone.atOwner(call);
    }

    @Override
    public <T> T await(CompletableFuture<T> outcome, long storeTimeoutMs) {
        return cluster.context.await(outcome);
    }

    @Override
    public void awaitDone(CompletableFuture<?> work, Duration limit) {
        cluster.context.awaitDone(work, limit);
    }

    @Override
    public List<String> ownerless() {
        return cluster.directory.ownerless();
    }

    @Override
    public String whyOwnerless(String queue) {
        return cluster.directory.locate(queue).cause();
    }

    @Override
    public List<String> ownedBy(String node) {
        return cluster.context.definitions().at(QueueHome.node(node));
    }

    @Override
    public List<String> replaceOwner(String node) {
        List<String> emptied = cluster.absentOwners.replace(node);
        cluster.holds.forget(node);
        return emptied;
    }

    @Override
    public boolean isProvisional(String name) {
        return known(name).filter(KnownQueue::provisional).isPresent();
    }

    @Override
    public void announceSpace(boolean usable) {
        cluster.directory.hosts().full(!usable || !heldBack().isEmpty());
    }

    @Override
    public Map<String, String> heldBack() {
        OldFolder folder = cluster.directory.oldFolder();
        return folder.names().stream()
                .collect(Collectors.toMap(name -> name, name -> folder.reason()));
    }

    @Override
    public void awaitFolderCheck() {
        cluster.directory.oldFolder().awaitVerdict();
    }

    @Override
    public Optional<String> whyHeldBack(long since) {
        return cluster.directory.oldFolder().whyHeldBack(since);
    }

    @Override
    public void releaseHeldBack() {
        cluster.directory.oldFolder().release();
    }

    @Override
    public void announceLeaving() {
        cluster.directory.hosts().leaving(true);
    }

    @Override
    public void handOver() {
        cluster.handOver();
    }

    @Override
    public void drain(boolean now) {
        cluster.moves.drain(now);
    }

    @Override
    public Map<String, String> unmoved() {
        Map<String, String> all = new TreeMap<>();
        cluster.moves
                .movable()
                .forEach(name -> all.put(name, cluster.moves.obstacle(name).orElse("")));
        return all;
    }

    @Override
    public Optional<PendingReplicas> replicaChange(String name) {
        return known(name)
                .map(queue -> queue.definition().change())
                .filter(change -> change.wanted() != 0)
                .map(change -> new PendingReplicas(change.wanted(), change.obstacle()));
    }

    @Override
    public void stay() {
        cluster.stay();
    }

    @Override
    public Optional<DefinitionGate> gate() {
        return Optional.of(cluster.gate);
    }

    @Override
    public void close() {
        try (lone;
                cluster) {
            replicas.close();
        }
    }
}
