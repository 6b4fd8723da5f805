package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.DefinitionGate;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.queue.cluster.ClusterQueues;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.SharedQueueEditor;
import io.mpreg.engine.queue.cluster.send.SendOptions;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueDefinitions;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueEditor;
import io.mpreg.engine.queue.live.QueueRecovery;
import io.mpreg.engine.queue.live.QueueReplication;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import io.mpreg.engine.queue.spi.SendOrigin;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.SharedRegistry;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import java.lang.System.Logger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queues of one node, and its way to those of its cluster.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Failure.</b> After {@link #close} every request fails with {@link ErrorCode#UNAVAILABLE}.
 */
public final class QueueEngine implements AutoCloseable {

    private static final Logger LOG = System.getLogger(QueueEngine.class.getName());

    private final QueueContext shared;
    private final OwnQueues queues;
    private final TopicSender topicSending;
    private final DeferredSends deferred;

    private volatile QueueReplication replication = QueueReplication.NONE;
    private volatile @Nullable ClusterQueues cluster;
    private volatile @Nullable QueueDefinitions definitions;
    private volatile @Nullable ExportedSends exported;

    /**
     * Recovers the queues from the store.
     *
     * @param store closed with the engine
     * @param memory the budget for the queues' heap use
     * @throws io.mpreg.api.MpregStorageException if the store cannot be read
     */
    public QueueEngine(
            QueueEngineSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor,
            QueueStore store,
            MemoryBudget memory) {
        this.shared =
                new QueueContext(
                        settings,
                        node,
                        platform,
                        ulids,
                        router,
                        monitor,
                        store,
                        new Random(seed(ulids)),
                        memory);
        this.topicSending = new TopicSender(this, shared);
        QueueRecovery recovered = new QueueRecovery(shared);
        shared.store.batchCallbacksWith(shared.batches::during);
        shared.store.recover(recovered);
        queues = new OwnQueues(shared, recovered);
        deferred = new DeferredSends(this, shared, topicSending, recovered.notes());
    }

    private static long seed(UlidSource ulids) {
        return ulids.next().low();
    }

    /** Creates a client with its own scope of consumer ids. */
    public NodeQueueClient client(ClientContext context) {
        return client(context, true);
    }

    private LocalQueues client(ClientContext context, boolean autoCreate) {
        LocalQueues local = new LocalQueues(this, shared, topicSending, context, autoCreate);
        return cluster == null ? local : new ClusterQueueClient(cluster, local);
    }

    /** Adds the replicated queues of a cluster. */
    void replicateWith(
            SharedRegistry registry,
            BiFunction<QueueContext, QueueDefinitions, QueueReplication> factory) {
        QueueDefinitions defined = new QueueDefinitions(registry, shared.settings.queue());
        definitions = defined;
        replication = factory.apply(shared, defined);
    }

    /** Extends sends to other clusters. Call it once, before applications have clients. */
    public void exportThrough(QueueExport export) {
        exported = new ExportedSends(export, this, topicSending);
    }

    /** Returns the sends to other clusters; null without federation. */
    @Nullable ExportedSends exported() {
        return exported;
    }

    /** Waits until other clusters know the queue or binding that a client has made. */
    void announce(Caller maker) {
        if (maker.origin() != Caller.Origin.NODE) {
            shared.router.otherClusters().ifPresent(others -> others.await(others.announceAll()));
        }
    }

    /** Returns the replicated queues. */
    public QueueReplication replication() {
        return replication;
    }

    /**
     * Returns the number of replicas of a new queue. The default applies only to durable queues.
     */
    public int replicas(QueueSpec spec) {
        Durability durability = spec.durability().orElse(shared.settings.queue().durability());
        int replicas =
                ReplicaSettings.check(
                        spec.replicas()
                                .orElseGet(
                                        () ->
                                                durability == Durability.DISK
                                                        ? shared.settings
                                                                .replication()
                                                                .replicas(spec.name())
                                                        : 1));
        if (replicas > 1 && durability != Durability.DISK) {
            throw MpregRequestException.field(
                    "replicas", "a replicated queue needs the durability DISK, not " + durability);
        }
        return replicas;
    }

    /** Creates an operator's access to the queues that this node owns or leads. */
    public QueueAdministration administration(ClientContext context) {
        return new QueueAdministration(
                this, new LocalQueues(this, shared, topicSending, context, false));
    }

    /** Returns the figures of the queues that this node owns or leads, by name. */
    public Map<String, QueueGauges> gauges() {
        Map<String, QueueGauges> all = new TreeMap<>();
        Stream.concat(queues.all().stream(), replication.all().stream())
                .forEach(queue -> all.put(queue.name(), queue.call(QueueState::gauges)));
        return all;
    }

    /** Returns the copies that topic-routed sends left out beyond the fan-out. */
    public long leftOut() {
        return topicSending.leftOut();
    }

    /** Reports the deliveries at work in the queues that this node serves. */
    public void activities(Consumer<Activity> sink) {
        ActiveDeliveries.report(queues.all(), sink);
        ActiveDeliveries.report(replication.all(), sink);
    }

    /** Returns the strategy of a topic-routed send that names none. */
    public SendStrategy strategy() {
        return shared.settings.sends().strategy();
    }

    /** Returns the sends that wait for a commit. */
    public DeferredSends deferred() {
        return deferred;
    }

    /** Creates a client whose sends never create a queue. */
    public QueueClient existing(ClientContext context) {
        return client(context, false);
    }

    /**
     * Stops deliveries and sends, waits a bounded time for running listeners, and closes the store.
     * Unacknowledged messages are delivered after the next start.
     */
    @Override
    public void close() {
        try {
            if (cluster != null) {
                cluster.close();
            }
        } finally {
            queues.close();
        }
    }

    @Nullable LiveQueue find(String name) {
        queues.checkOpen();
        LiveQueue led = replication.find(name);
        return led != null ? led : queues.find(name);
    }

    /** Visits the waiting messages of a queue until {@code each} returns false. */
    public void visit(String queue, Predicate<? super WaitingMessage> each) {
        ClusterQueues members = clusterOf(queue);
        if (members == null) {
            new QueueInspector(get(queue)).browse(Integer.MAX_VALUE, BrowsePosition.START, each);
        } else {
            nodeClient(members)
                    .browse(new QueuePage(queue, Integer.MAX_VALUE, Optional.empty()), each::test);
        }
    }

    /**
     * Removes the oldest message that is not spared from a queue without consumers, and yields its
     * id.
     */
    public CompletionStage<Optional<Ulid>> dropOldest(String queue, List<Ulid> spared) {
        ClusterQueues members = clusterOf(queue);
        return members == null
                ? CompletableFuture.completedFuture(
                        get(queue).call(state -> QueueContents.dropOldest(state, spared)))
                : members.requests
                        .run(
                                OwnerOperation.DROP_OLDEST.call(
                                        nodeClient(members), queue, new OwnerOperation.Ids(spared)))
                        .thenApply(dropped -> dropped.ids().stream().findAny());
    }

    private LocalQueues nodeClient(ClusterQueues members) {
        return client(
                new ClientContext(
                        Caller.NODE, Codecs.plain(), members.context.gate(), Runnable::run),
                false);
    }

    /** Returns a queue, or throws if it does not exist. */
    LiveQueue get(String name) {
        LiveQueue queue = find(name);
        if (queue == null) {
            QueueArguments.check(name);
            throw replication.exists(name)
                    ? MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "this node does not lead queue '" + name + "' now; try again")
                    : MpregRequestException.notFound("queue", name);
        }
        return queue;
    }

    /** Checks that a queue exists on any node, and creates it first if the settings allow that. */
    void require(String name, Permissions by) {
        if (exists(name)) {
            return;
        }
        if (shared.settings.autoCreate()) {
            create(implicit(name), by);
            return;
        }
        if (editor(name).isEmpty()) {
            get(name);
        }
    }

    /**
     * Makes the queues those of a cluster. Call it once: after {@link #replicateWith}, before there
     * are clients, and before the cluster starts.
     */
    public void join(
            Cluster members, Gate gate, BiConsumer<String, Supplier<? extends Number>> metrics) {
        List<Integer> foreign = queues.join(members.catalog().names("queue"));
        ClusterQueues joined =
                new ClusterQueues(
                        new OwnerContext(
                                members,
                                shared,
                                new EngineHost(this, queues),
                                Objects.requireNonNull(definitions),
                                gate,
                                shared.memory.account("queue.cluster")),
                        (caller, operation, queue, argument) ->
                                OwnerOperation.named(operation)
                                        .answer(
                                                new LocalQueues(
                                                        this, shared, topicSending, caller, false),
                                                queue,
                                                argument));
        joined.metrics(metrics);
        cluster = joined;
        if (!foreign.isEmpty()) {
            dropWhenCurrent(joined.context, new ConcurrentLinkedQueue<>(foreign));
        }
    }

    /* The queues' own nodes bring their definitions, so no registry may begin without them. */
    private void dropWhenCurrent(OwnerContext context, ConcurrentLinkedQueue<Integer> numbers) {
        context.registry().expectAllNodes();
        context.registry()
                .onCurrent(
                        () ->
                                context.execute(
                                        () -> {
                                            try {
                                                while (!context.registry().isFresh()
                                                        && !numbers.isEmpty()) {
                                                    Optional.ofNullable(numbers.poll())
                                                            .ifPresent(
                                                                    number ->
                                                                            shared.store.drop(
                                                                                    number,
                                                                                    new long[0]));
                                                }
                                            } catch (MpregException e) {
                                                LOG.log(
                                                        Logger.Level.DEBUG,
                                                        "the definitions of other nodes' queues stay until the next start",
                                                        e);
                                            }
                                        }));
    }

    /** Returns the queues that no member owns or leads, sorted; none without a cluster. */
    public List<String> ownerless() {
        return cluster == null ? List.of() : cluster.directory.ownerless();
    }

    /** Returns the queues without replicas that a node owns, sorted; none without a cluster. */
    public List<String> ownedBy(String node) {
        return definitions == null ? List.of() : definitions.at(QueueHome.node(node));
    }

    /**
     * Gives the queues of a node that is gone for good to the members, where they start empty, and
     * returns their names. It blocks.
     */
    public List<String> replaceOwner(String node) {
        return cluster == null ? List.of() : cluster.absentOwners.replace(node);
    }

    /** Returns whether a queue's definition is known to this node alone. */
    public boolean isProvisional(String name) {
        KnownQueue known = definitions == null ? null : definitions.find(name);
        return known != null && known.provisional();
    }

    /**
     * Gives this node's queues to the other members, and takes none of theirs. It blocks for a
     * bounded time.
     */
    public void handOver() {
        if (cluster != null) {
            cluster.handOver();
        }
    }

    /** Tells the other members not to hand their queues to this node, which is about to stop. */
    public void announceLeaving() {
        if (cluster != null) {
            cluster.directory.hosts().leaving(true);
        }
    }

    /**
     * Counts no further exception of a listener as an attempt, because the node begins to refuse
     * requests.
     */
    public void beginStop() {
        shared.stopping.set(true);
    }

    /** Returns the gate of the messages that need all bindings, if there is a cluster. */
    public Optional<DefinitionGate> gate() {
        return Optional.ofNullable(cluster).map(members -> members.gate);
    }

    /** Takes the queues of other members again after {@link #handOver}. */
    public void stay() {
        if (cluster != null) {
            cluster.stay();
        }
    }

    @Nullable ClusterQueues cluster() {
        return cluster;
    }

    /**
     * Returns the cluster; null if there is none, or if the name is that of a queue that each node
     * has for itself.
     */
    @Nullable ClusterQueues clusterOf(String name) {
        queues.checkOpen();
        ClusterQueues members = cluster;
        return members != null && members.directory.isShared(name) ? members : null;
    }

    /** Returns whether this or any other node has a queue. */
    boolean exists(String name) {
        ClusterQueues members = clusterOf(name);
        return members == null ? find(name) != null : members.directory.names().contains(name);
    }

    /**
     * Starts a send to a queue on any node.
     *
     * @param drive true for a blocking caller, whose thread may do the write
     */
    CompletableFuture<SendReceipt> send(
            String name, QueueSend send, SendOptions options, boolean drive) {
        ClusterQueues members = clusterOf(name);
        if (members != null) {
            return members.sends.send(name, send, options, drive);
        }
        LiveQueue queue = find(name);
        if (queue == null && options.creates()) {
            create(implicit(name), options.sender());
            return send(name, send, SendOptions.PLAIN, drive);
        }
        return send.writeTo(queue == null ? get(name) : queue, SendOrigin.HERE, drive);
    }

    /** Waits for a send, which may depend on other nodes. */
    <T> T await(CompletableFuture<T> sent) {
        ClusterQueues members = cluster;
        return members == null || sent.isDone() || members.sends.isIdle()
                ? StoreWait.await(sent)
                : members.context.await(sent);
    }

    /**
     * Returns the means to change a queue; empty if there is none. In a cluster it waits until this
     * node can tell.
     */
    Optional<QueueEditor> editor(String name) {
        ClusterQueues members = clusterOf(name);
        return members == null
                ? Optional.ofNullable(queues.find(name))
                        .map(queue -> new OwnQueueEditor(queues, queue))
                : members.creation
                        .awaitPresent(name)
                        .map(queue -> new SharedQueueEditor(members.context, queue));
    }

    List<String> names() {
        queues.checkOpen();
        return Stream.concat(
                        queues.all().stream()
                                .map(LiveQueue::name)
                                .filter(name -> clusterOf(name) == null),
                        cluster == null ? Stream.empty() : cluster.directory.names().stream())
                .distinct()
                .sorted()
                .toList();
    }

    boolean create(QueueSpec spec, @Nullable Permissions by) {
        String name = spec.name();
        QueueArguments.check(name);
        QueueSettings settings = settings(spec, by);
        ClusterQueues members =
                settings.replicas() > 1 && queues.find(name) == null ? cluster : clusterOf(name);
        if (members != null) {
            return members.creation.create(name, settings, by);
        }
        if (settings.replicas() > 1 && find(name) == null) {
            // Without a cluster this throws the refusal.
            replication.chooseGroup(name, settings.replicas());
        }
        return queues.create(
                StoredQueue.fresh(name, settings, by == null ? "" : by.caller().owner())
                        .identified(Definition.idOf(shared.ulids.next())),
                by);
    }

    /** Returns the user or application that made a queue which this node serves; empty for none. */
    String maker(String name) {
        LiveQueue queue = find(name);
        return queue == null ? "" : queue.owner();
    }

    /** Returns the specification of a queue that a send creates. */
    QueueSpec implicit(String name) {
        QueueSettings preset = shared.settings.queue();
        return QueueSpec.builder(name)
                .type(preset.type())
                .singleActive(preset.singleActive())
                .build();
    }

    /** Returns the settings of a new queue. Its maker is null if it is the node. */
    QueueSettings settings(QueueSpec spec, @Nullable Permissions by) {
        return QueueArguments.settings(spec, shared.settings.queue())
                .withReplicas(by == null && spec.replicas().isEmpty() ? 1 : replicas(spec));
    }
}
