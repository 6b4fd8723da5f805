package io.mpreg.engine.node;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.engine.access.AccessRules;
import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.declaration.Declarations;
import io.mpreg.engine.declaration.ForgottenCommits;
import io.mpreg.engine.event.EventSource;
import io.mpreg.engine.federation.FederationEngine;
import io.mpreg.engine.federation.spi.FederatedNode;
import io.mpreg.engine.federation.spi.FederationPort;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.lock.LockEngine;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.metric.Metrics;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.policy.Policies;
import io.mpreg.engine.pubsub.Exchange;
import io.mpreg.engine.query.MonitorQueries;
import io.mpreg.engine.queue.Orphans;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.QueueReplicas;
import io.mpreg.engine.registry.ClusterRegistry;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.rpc.RpcEngine;
import io.mpreg.engine.schedule.ScheduleEngine;
import io.mpreg.engine.session.PayloadCodec;
import io.mpreg.engine.system.CacheSystem;
import io.mpreg.engine.system.CallSystem;
import io.mpreg.engine.system.NodeServices;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.system.OpenParts;
import io.mpreg.engine.system.QueueSystem;
import io.mpreg.engine.system.RouterSystem;
import io.mpreg.engine.system.TopicSystem;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.traffic.ClientTraffic;
import io.mpreg.engine.transaction.TransactionEngine;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The systems of a node, joined by the parts that span them: federation, transactions and alerts.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class Systems implements AutoCloseable {

    private final NodeServices node;
    private final RouterSystem routing;
    private final CacheSystem cache;
    private final QueueSystem queues;
    private final TopicSystem topics;
    private final CallSystem calls;
    private final OpenParts parts;
    private final EventSource events;
    private final ClientTraffic traffic;
    private final ForgottenCommits forgotten;
    private final MonitorQueries queries;
    private final Optional<FederationPort> federation;
    private final TransactionEngine transactions;
    private final ScheduleEngine schedules;
    private final LockEngine locks;
    private final Declarations declarations;

    /**
     * Joins open systems, and starts the cluster now that all of them listen to it.
     *
     * @param parts takes the parts that are opened here; closed with this object
     */
    Systems(
            NodeServices node,
            RouterSystem routing,
            CacheSystem cache,
            QueueSystem queues,
            TopicSystem topics,
            CallSystem calls,
            OpenParts parts) {
        this.node = node;
        this.routing = routing;
        this.cache = cache;
        this.queues = queues;
        this.topics = topics;
        this.calls = calls;
        this.parts = parts;
        traffic = parts.add(new ClientTraffic(platform().clock(), platform().timers()));
        events =
                new EventSource(
                        MpregSystem.TRANSPORT, info(), router(), ulids(), platform().clock());
        forgotten = new ForgottenCommits(node.registry());
        queries =
                new MonitorQueries(
                        monitor(),
                        calls.outboxes(),
                        forgotten,
                        info(),
                        platform(),
                        gate(),
                        cluster());
        declarations = new Declarations(node.registry(), cluster(), info().node());
        rpc().follow(declarations);
        exchange().follow(declarations.topics());
        Orphans orphans = queues().findOrphans(declarations.receivers(), node.registry());
        federation = routing.federation().map(this::federate);
        transactions =
                parts.add(
                        new TransactionEngine(
                                queues(),
                                new SystemTargets(exchange().deferred(), cache(), rpc()),
                                sender ->
                                        node.context(sender, new PayloadCodec())
                                                .countedBy(traffic.shared(sender.source())),
                                cluster(),
                                sharedRegistry(),
                                info().node(),
                                platform(),
                                memory()));
        transactions.gauges(monitor()::gauge);
        calls.outboxes().starts().searchTransactions(transactions::starts);
        locks =
                parts.add(
                        new LockEngine(
                                settings().locks(),
                                settings().queue().owners().ownerWait(),
                                info().node(),
                                cluster(),
                                node.registry(),
                                platform(),
                                memory()));
        metrics().add(locks::report);

        schedules =
                parts.add(
                        new ScheduleEngine(
                                settings().schedules(),
                                node.registry(),
                                declarations,
                                new ScheduleEngine.Receivers(
                                        queues(),
                                        exchange(),
                                        node.context(Caller.NODE, new PayloadCodec())),
                                platform(),
                                ulids(),
                                memory()));
        metrics().add(schedules::report);
        parts.add(new NodeAlerts(this, orphans));
        DenialEvents.register(this);
        cluster().ifPresent(this::start);
    }

    /**
     * Opens all systems in the order of their dependencies, as the beans do in a server.
     *
     * @throws io.mpreg.api.MpregStorageException if the node's data cannot be read or are in use;
     *     nothing is left running then
     */
    static Systems open(
            NodeSettings settings,
            Platform platform,
            Optional<NodeStores> stores,
            Optional<Group> group,
            Optional<VoteTable> table) {
        return OpenParts.allOrNone(
                parts -> {
                    NodeServices node =
                            parts.add(NodeServices.open(settings, platform, stores, group, table));
                    RouterSystem routing = parts.add(RouterSystem.open(node));
                    CacheSystem cache = parts.add(CacheSystem.open(node, routing));
                    QueueSystem queues = parts.add(QueueSystem.open(node, routing));
                    TopicSystem topics = parts.add(TopicSystem.open(node, routing, queues));
                    CallSystem calls =
                            parts.add(CallSystem.open(node, routing, cache, queues, topics));
                    return new Systems(node, routing, cache, queues, topics, calls, parts);
                });
    }

    private FederationPort federate(FederationEngine.Starting starting) {
        FederationEngine engine =
                parts.add(
                        starting.connect(
                                new FederatedNode(
                                        info(),
                                        platform(),
                                        ulids(),
                                        gate(),
                                        memory(),
                                        monitor(),
                                        queries.timelines(),
                                        router(),
                                        settings().router(),
                                        cluster(),
                                        node.registry(),
                                        queues()::client,
                                        queues()::notes),
                                new FederationEngine.Participants(
                                        exchange(), rpc(), queues(), cache())));
        engine.gauges(monitor()::gauge);
        metrics().add(engine::report);
        return engine;
    }

    private void start(Cluster members) {
        MembershipEvents.register(events, members);
        ClusterRegistry registry = sharedRegistry().orElseThrow();
        registry.start();
        members.workers()
                .repeat(
                        Duration.ofSeconds(1),
                        () ->
                                queues().ownership()
                                        .announceSpace(
                                                journals()
                                                        .allMatch(
                                                                journal ->
                                                                        journal.state()
                                                                                == JournalState
                                                                                        .OK)));
        members.start();
    }

    NodeSettings settings() {
        return node.settings();
    }

    NodeInfo info() {
        return node.info();
    }

    Platform platform() {
        return node.platform();
    }

    UlidSource ulids() {
        return node.ulids();
    }

    Gate gate() {
        return node.gate();
    }

    AccessRules access() {
        return node.access();
    }

    MemoryBudget memory() {
        return node.memory();
    }

    Metrics metrics() {
        return node.metrics();
    }

    /** Returns the source of the events about the node itself. */
    EventSource events() {
        return events;
    }

    ClientTraffic traffic() {
        return traffic;
    }

    ForgottenCommits forgottenCommits() {
        return forgotten;
    }

    MonitorQueries queries() {
        return queries;
    }

    NodeMonitor monitor() {
        return node.monitor();
    }

    Optional<FederationPort> federation() {
        return federation;
    }

    Optional<Cluster> cluster() {
        return node.cluster();
    }

    /** Returns the registry of the cluster; empty for a node that is alone. */
    Optional<ClusterRegistry> sharedRegistry() {
        return node.sharedRegistry();
    }

    UnifiedRouter router() {
        return routing.router();
    }

    Policies policies() {
        return routing.policies();
    }

    RpcEngine rpc() {
        return calls.engine();
    }

    Exchange exchange() {
        return topics.exchange();
    }

    QueueReplicas replicas() {
        return queues.engine().replicas();
    }

    QueueEngine queues() {
        return queues.engine();
    }

    TransactionEngine transactions() {
        return transactions;
    }

    LockEngine locks() {
        return locks;
    }

    ScheduleEngine schedules() {
        return schedules;
    }

    Declarations declarations() {
        return declarations;
    }

    CacheEngine cache() {
        return cache.engine();
    }

    /** Returns the status of the journal in the worst state; empty if no journal is open. */
    Optional<JournalStatus> storage() {
        return journals().max(Comparator.comparing(JournalStatus::state));
    }

    Stream<JournalStatus> journals() {
        return Stream.of(
                        queues.storage(),
                        queues.replicaStorage(),
                        sharedRegistry().flatMap(ClusterRegistry::storage))
                .flatMap(Optional::stream);
    }

    @Override
    public void close() {
        parts.close();
    }
}
