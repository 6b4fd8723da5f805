package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.declaration.DeclaredReceivers;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.queue.backup.QueueHomes;
import io.mpreg.engine.queue.cluster.send.OrderedSender;
import io.mpreg.engine.queue.host.ServedQueues;
import io.mpreg.engine.queue.host.TemporaryQueues;
import io.mpreg.engine.queue.host.UnusedQueues;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.repair.InterruptedMoves;
import io.mpreg.engine.queue.spi.NoteLog;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.SubscriptionGauges;
import io.mpreg.engine.queue.spi.client.FailingMessages;
import io.mpreg.engine.queue.spi.client.NameStanding;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.OrderedSends;
import io.mpreg.engine.queue.spi.client.QueueHolds;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.queue.state.QueueReadings;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.registry.spi.SharedRegistry;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjDoubleConsumer;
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

    /**
     * The parts that a member of a cluster needs. The cluster must not have started.
     *
     * @param disk the disk of the replicas, which is closed with the engine
     * @param metrics takes each metric with its name
     */
    public record Membership(
            Cluster cluster,
            SharedRegistry registry,
            ReplicaDisk disk,
            Gate gate,
            BiConsumer<String, Supplier<? extends Number>> metrics) {}

    private final QueuePlacement placement;
    private final ServedQueues served;
    private final TopicSender topics;
    private final ExportedSends exported;
    private final DeferredSends deferred;
    private final QueueHolds holds;
    private final TemporaryQueues temporaries;
    private final Map<String, NoteLog> logs = new ConcurrentHashMap<>();
    private volatile NameStanding standing = new NameStanding() {};
    private volatile @Nullable OwnedDeclarations declarations;

    /**
     * Recovers the queues of a node, and its replicas if it is a member of a cluster.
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
            MemoryBudget memory,
            Optional<Membership> member) {
        this(
                place(
                        new QueueContext(
                                settings,
                                node,
                                platform,
                                ulids,
                                router,
                                monitor,
                                store,
                                memory,
                                member.isPresent()),
                        member));
    }

    private QueueEngine(QueuePlacement placement) {
        this.placement = placement;
        this.served = placement.served();
        this.temporaries = new TemporaryQueues(served);
        this.topics = new TopicSender(placement);
        this.exported = new ExportedSends(placement, topics);
        this.deferred = new DeferredSends(placement, topics, exported);
        this.holds = placement.openHolds();
        UnusedQueues unused = new UnusedQueues(served.shared(), placement);
        placement.watch(unused::changed);
        served.all().map(LiveQueue::name).forEach(unused::changed);
        InterruptedMoves moves = new InterruptedMoves(placement, placement::servedHere);
        placement.watch(moves::changed);
        served.all().map(LiveQueue::name).forEach(moves::changed);
    }

    private static QueuePlacement place(QueueContext shared, Optional<Membership> member) {
        if (member.isEmpty()) {
            return LonePlacement.open(shared);
        }
        Membership of = member.get();
        return new ClusterPlacement(shared, of.cluster, of.registry, of.disk, of.gate, of.metrics);
    }

    /** Creates a client with its own scope of consumer ids. */
    public NodeQueueClient client(ClientContext context) {
        return client(context, true);
    }

    /** Creates a client whose sends never create a queue. */
    public NodeQueueClient nonCreating(ClientContext context) {
        return client(context, false);
    }

    private NodeQueueClient client(ClientContext context, boolean autoCreate) {
        return new LocalQueues(
                placement,
                context,
                new ClientSends(placement, topics, exported, context, autoCreate),
                temporaries.scope(context),
                () -> standing);
    }

    /** Creates an operator's access to the queues that this node owns or leads. */
    public QueueAdministration administration(ClientContext context) {
        return new QueueAdministration(placement, context);
    }

    /** Creates the ordered sends of a system that holds refused messages, and acts as the node. */
    public OrderedSends ordered(ClientContext node) {
        OwnerCalls owner = new OwnerCalls(placement, node.permissions(), administration(node));
        return new OrderedSender(
                placement,
                queue ->
                        owner.begin(OwnerOperation.INFO, queue, Nothing.VALUE)
                                .thenApply(OwnerOperation.Info::queue));
    }

    /** Creates the port of pub/sub to the queues of its persistent names; it acts as the node. */
    public SubscriptionQueues subscriptions(ClientContext node) {
        return new NodeSubscriptionQueues(
                placement, exported, node, client(node, false), () -> standing);
    }

    /** Begins to follow the declarations of applications, before the cluster starts. */
    public Orphans findOrphans(DeclaredReceivers declared, Registry registry) {
        Orphans orphans = new Orphans(placement, declared, registry);
        standing = orphans;
        declarations = new OwnedDeclarations(placement, declared, orphans::receiver);
        orphans.start();
        return orphans;
    }

    /** Returns the receivers that code declares, after {@link #findOrphans}. */
    public OwnedDeclarations declarations() {
        return Objects.requireNonNull(declarations);
    }

    /** Ends the temporary queues of an application in this JVM that has stopped. */
    public void left(String application) {
        temporaries.left(application);
    }

    /** Returns the patterns of a queue's bindings, or of its persistent name. */
    public List<String> patternsOf(String queue) {
        return Stream.concat(
                        placement.bindingsOf(queue).stream().map(QueueBinding::patterns),
                        placement.subscription(queue).stream().map(QueueSubscription::patterns))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the sends that wait for a commit. */
    public DeferredSends deferred() {
        return deferred;
    }

    /** Returns the acknowledgements that wait for a commit. */
    public QueueHolds holds() {
        return holds;
    }

    /** Returns the log of a subject, whose name has at most 127 bytes. */
    public NoteLog notes(String subject) {
        return logs.computeIfAbsent(
                subject,
                absent -> new NoteLog(served.own()::takeNotes, served.shared().store, subject));
    }

    ServedQueues served() {
        return served;
    }

    public QueueHomes homes() {
        return placement;
    }

    public QueueOwnership ownership() {
        return placement;
    }

    public QueueReplicas replicas() {
        return placement.replicas();
    }

    public QueueCatalog catalog() {
        return new QueueCatalog(placement);
    }

    public QueueLeaders leaders() {
        return new QueueLeaders(served);
    }

    /** Returns the number of replicas that the configuration gives a new queue. */
    public int replicas(QueueSpec spec) {
        return served.replicas(spec);
    }

    /**
     * Extends the sends of all clients to other clusters. The constructor cannot take the port,
     * because federation keeps its own messages in these queues.
     */
    public void exportThrough(QueueExport export) {
        exported.connect(export);
    }

    /** Returns whether the bindings of the node's configuration have been made. */
    public boolean hasDeclaredBindings() {
        return placement.hasDeclared();
    }

    /** Returns the strategy of a topic-routed send that names none. */
    public SendStrategy strategy() {
        return served.shared().settings.sends().strategy();
    }

    /** Returns whether this node knows a stream of that name, on any member. */
    public boolean isStream(String queue) {
        return placement.settings(queue).filter(QueueSettings::isStream).isPresent();
    }

    /** Returns the figures of the queues that this node owns or leads, by name. */
    public Map<String, QueueGauges> gauges() {
        Map<String, QueueGauges> all = new TreeMap<>();
        served.all().forEach(queue -> all.put(queue.name(), queue.gauges()));
        return all;
    }

    /**
     * Returns the queues whose messages have been on their way to another for some time, on this
     * disk alone.
     */
    public List<String> inTransit(Duration age) {
        List<String> names = new ArrayList<>();
        served.all()
                .forEach(
                        queue -> {
                            if (QueueKind.of(queue.name()).isInTransit()
                                    && queue.settings().replicas() == 1
                                    && queue.call(QueueReadings::unsettledAge) >= age.toMillis()) {
                                names.add(queue.name());
                            }
                        });
        return names;
    }

    /**
     * Returns the groups without consumers for which a queue of this node fills, beside its other
     * groups.
     */
    public List<String> unattendedGroups(String queue) {
        LiveQueue live = served.find(queue);
        return live == null ? List.of() : live.call(QueueState::unattendedGroups);
    }

    /** Reports the used share of a queue with several groups, and which of them fills it. */
    public void measureBacklog(String queue, ObjDoubleConsumer<String> sink) {
        Optional.ofNullable(served.find(queue))
                .flatMap(LiveQueue::largestBacklog)
                .ifPresent(most -> sink.accept(most.describe(), most.fill()));
    }

    /** Returns the messages of a queue of this node that wait for another try. */
    public Optional<FailingMessages> failing(String queue) {
        return Optional.ofNullable(served.find(queue))
                .flatMap(live -> live.call(QueueReadings::failing));
    }

    /** Returns the number of dead letters that count towards the depth of a queue of this node. */
    public int excessDead(String queue) {
        LiveQueue live = served.find(queue);
        return live == null ? 0 : live.excessDead();
    }

    /** Returns whether a queue of this node is a persistent name that has used half its room. */
    public boolean isHalfFullName(String queue) {
        LiveQueue live = served.find(queue);
        return live != null
                && live.definition()
                        .subscription()
                        .filter(
                                name ->
                                        live.call(state -> state.subscription().gauges())
                                                .fillHalfOf(name.limits()))
                        .isPresent();
    }

    /**
     * Returns whether a name's or function's queue on this node has guaranteed messages and no
     * consumer.
     */
    public boolean isUnattendedName(String queue) {
        LiveQueue live = served.find(queue);
        if (live == null
                || live.definition().subscription().isEmpty()
                || !QueueKind.of(queue).isConsumed()) {
            return false;
        }
        SubscriptionGauges gauges = live.call(state -> state.subscription().gauges());
        return gauges.guaranteed() > 0 && gauges.idleMillis().isPresent();
    }

    /** Returns the copies that topic-routed sends left out beyond the fan-out. */
    public long leftOut() {
        return topics.leftOut();
    }

    /** Returns the number of messages that full queues have taken. */
    public long beyondLimits() {
        return served.shared().beyondLimits.sum();
    }

    /** Returns the sends that queues have forgotten although their source may repeat them. */
    public long displacedSends() {
        return served.shared().displacedSends.sum();
    }

    /** Reports the deliveries that consumers of this node's queues have and have not settled. */
    public void activities(Consumer<Activity> sink) {
        served.all().forEach(queue -> queue.activities(sink));
    }

    /**
     * Counts no further exception of a listener as an attempt, because the node begins to refuse
     * requests.
     */
    public void beginStop() {
        served.shared().stopping.set(true);
    }

    /**
     * Stops deliveries and sends, waits a bounded time for running listeners, and closes the
     * stores. Unacknowledged messages are delivered after the next start.
     */
    @Override
    public void close() {
        placement.close();
    }
}
