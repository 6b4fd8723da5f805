package io.mpreg.engine.node;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.codec.Codecs;
import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.cache.spi.InvalidationTrigger;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.consensus.JournalDisk;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.federation.FederationEngine;
import io.mpreg.engine.federation.spi.FederatedNode;
import io.mpreg.engine.federation.spi.FederationPort;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.metric.Metrics;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.policy.Policies;
import io.mpreg.engine.pubsub.Exchange;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.pubsub.store.LazyDurables;
import io.mpreg.engine.query.MonitorQueries;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.QueueLeaders;
import io.mpreg.engine.queue.QueueReplicas;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.store.JournalStore;
import io.mpreg.engine.registry.ClusterRegistry;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.route.PolicyBook;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.rpc.RpcEngine;
import io.mpreg.engine.session.PayloadCodec;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.transaction.TransactionEngine;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The four systems of a node, on one router and watched by one monitor.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class Systems implements AutoCloseable {

    private final NodeInfo info;
    private final Platform platform;
    private final UlidSource ulids;
    private final Gate gate;
    private final MemoryBudget memory;
    private final NodeMonitor monitor;
    private final MonitorQueries queries;
    private final Metrics metrics;
    private final Optional<Cluster> cluster;
    private final Optional<ClusterRegistry> sharedRegistry;
    private final Registry registry;
    private final UnifiedRouter router;
    private final Policies policies;
    private final RpcEngine rpc;
    private final Exchange exchange;
    private final QueueStore store;
    private final DurableStore durables;
    private final QueueEngine queues;
    private final ReplicaDisk replicaDisk;
    private final QueueReplicas replicas;
    private final CacheEngine cache;
    private final TransactionEngine transactions;
    private final @Nullable FederationEngine federation;

    /** The started systems in closing order: each comes before the systems that it calls. */
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    /**
     * Starts all systems; the queues and their messages are recovered when this returns.
     *
     * @throws io.mpreg.api.MpregStorageException if the node's data cannot be read or are in use;
     *     nothing is left running then
     */
    Systems(
            NodeSettings settings,
            NodeInfo info,
            Platform platform,
            Optional<NodeStores> stores,
            Optional<Group> group) {
        this.info = info;
        this.platform = platform;
        metrics = new Metrics(platform.clock());
        ulids = new UlidSource(platform.clock(), () -> ThreadLocalRandom.current().nextLong());
        gate = new Gate(settings.gate(), platform.clock());
        memory = new MemoryBudget(settings.memory(), platform.workers());
        try {
            monitor = track(new NodeMonitor(settings.monitor(), info, platform, ulids));
            cluster =
                    group.map(
                            peers ->
                                    track(
                                            new Cluster(
                                                    settings.cluster(),
                                                    info.version(),
                                                    peers,
                                                    platform,
                                                    memory)));
            sharedRegistry =
                    cluster.map(
                            members ->
                                    track(
                                            NodeRegistries.shared(
                                                    settings, members, platform, ulids, stores,
                                                    memory)));
            registry =
                    sharedRegistry.isPresent()
                            ? sharedRegistry.get()
                            : track(NodeRegistries.lone(settings, platform, ulids, stores, memory));
            queries = new MonitorQueries(monitor, info, platform, gate, cluster);
            router = new UnifiedRouter(info, settings.router(), platform.clock());
            cluster.ifPresent(members -> router.expectCluster());
            FederationEngine.Starting federating =
                    settings.federation().isPresent()
                            ? new FederationEngine.Starting(settings.federation().get(), router)
                            : null;
            policies =
                    new Policies(
                            new PolicyBook(router, settings.router().policies()),
                            registry,
                            cluster,
                            platform.clock(),
                            ulids);
            cache =
                    track(
                            new CacheEngine(
                                    settings.cache(),
                                    info,
                                    platform,
                                    ulids,
                                    router,
                                    monitor,
                                    cluster.map(
                                            members ->
                                                    CacheEngine.peers(
                                                            members,
                                                            platform.timers(),
                                                            memory,
                                                            monitor::gauge)),
                                    memory));
            store =
                    stores.isPresent()
                            ? stores.get().queues()
                            : new JournalStore(
                                    settings.data().resolve("queues"),
                                    settings.journal(),
                                    platform,
                                    ulids);
            started.push(store);
            queues =
                    track(
                            new QueueEngine(
                                    settings.queue(),
                                    info,
                                    platform,
                                    ulids,
                                    router,
                                    monitor,
                                    store,
                                    memory));
            replicaDisk =
                    stores.flatMap(NodeStores::replicas)
                            .orElse(
                                    new JournalDisk(
                                            settings.data().resolve("replicas"),
                                            settings.journal(),
                                            platform));
            replicas = track(new QueueReplicas());
            if (cluster.isPresent()) {
                replicas.start(
                        queues,
                        cluster.get(),
                        sharedRegistry.orElseThrow(),
                        replicaDisk,
                        monitor::gauge);
                queues.join(cluster.get(), gate, monitor::gauge);
            }
            durables = stores.isPresent() ? stores.get().durables() : durables(settings);
            exchange =
                    track(
                            new Exchange(
                                    settings.pubSub(),
                                    info,
                                    platform,
                                    ulids,
                                    router,
                                    monitor,
                                    durables,
                                    memory));
            rpc =
                    track(
                            new RpcEngine(
                                    settings.rpc(),
                                    info,
                                    platform,
                                    ulids,
                                    router,
                                    monitor,
                                    memory,
                                    gate));
            rpc.callFrom(
                    exchange::client, settings.router().topicRpc(), settings.router().maxHops());
            rpc.gauges(monitor::gauge);
            monitor.gauge("queue.leftOut", queues::leftOut);
            rpc.keepRequestsIn(queues::client, queues::visit, queues::dropOldest);
            rpc.keepResultsIn(
                    new CachedResults(
                            cache,
                            new ClientContext(
                                    Caller.NODE, Codecs.plain(), gate, platform.workers())));
            if (settings.cache().triggers().stream().anyMatch(InvalidationTrigger::isOfCommands)) {
                rpc.publishCommandEnds();
            }
            exchange.keepPublicationsIn(queues::existing);
            journal().ifPresent(journal -> JournalGauges.register(monitor, journal));
            federation = federating == null ? null : federate(federating, settings);
            transactions =
                    track(
                            new TransactionEngine(
                                    queues.deferred(),
                                    new SystemTargets(exchange.deferred(), cache, rpc),
                                    sender ->
                                            new ClientContext(
                                                    sender,
                                                    new PayloadCodec(),
                                                    gate,
                                                    platform.workers()),
                                    platform,
                                    memory));
            transactions.gauges(monitor::gauge);
            PubSubGauges.register(monitor, exchange);
            MemoryGauges.register(monitor, memory);
            monitor.activities().add(MpregSystem.RPC, rpc::activities);
            monitor.activities().add(MpregSystem.QUEUE, queues::activities);
            monitor.activities().add(MpregSystem.CACHE, cache::activities);
            track(new NodeAlerts(this, settings));
            gate.findRegionOwnersBy(cache::owner);
            DenialEvents.register(this);
            cluster.ifPresent(this::join);
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private FederationEngine federate(FederationEngine.Starting starting, NodeSettings settings) {
        FederationEngine engine =
                track(
                        starting.connect(
                                new FederatedNode(
                                        info,
                                        platform,
                                        ulids,
                                        gate,
                                        memory,
                                        monitor,
                                        queries.timelines(),
                                        router,
                                        settings.router(),
                                        cluster,
                                        registry,
                                        queues::client),
                                new FederationEngine.Participants(exchange, rpc, queues, cache)));
        engine.gauges(monitor::gauge);
        metrics.add(engine::report);
        return engine;
    }

    private void join(Cluster members) {
        members.metrics(monitor::gauge);
        exchange.join(
                        members,
                        sharedRegistry.orElseThrow(),
                        queues.gate().orElseThrow(),
                        router,
                        memory)
                .forEach(
                        (name, count) -> monitor.gauge("pubsub.cluster." + name, count::getAsLong));
        rpc.join(members, new QueueLeaders(queues), monitor::gauge);

        cache.watchNames(members.catalog().names("region"));
        MembershipEvents.register(this, members);
        sharedRegistry.orElseThrow().start();
        members.start();
    }

    private Optional<JournalStore> journal() {
        return store instanceof JournalStore journal ? Optional.of(journal) : Optional.empty();
    }

    private DurableStore durables(NodeSettings settings) {
        return LazyDurables.of(
                settings.data().resolve("pubsub"), settings.pubSub().durability(), platform, ulids);
    }

    private <T extends AutoCloseable> T track(T system) {
        started.push(system);
        return system;
    }

    NodeInfo info() {
        return info;
    }

    Platform platform() {
        return platform;
    }

    UlidSource ulids() {
        return ulids;
    }

    Gate gate() {
        return gate;
    }

    MemoryBudget memory() {
        return memory;
    }

    Metrics metrics() {
        return metrics;
    }

    MonitorQueries queries() {
        return queries;
    }

    NodeMonitor monitor() {
        return monitor;
    }

    Optional<FederationPort> federation() {
        return Optional.ofNullable(federation);
    }

    Optional<Cluster> cluster() {
        return cluster;
    }

    Registry registry() {
        return registry;
    }

    /** Returns the registry of the cluster; empty for a node that is alone. */
    Optional<ClusterRegistry> sharedRegistry() {
        return sharedRegistry;
    }

    UnifiedRouter router() {
        return router;
    }

    Policies policies() {
        return policies;
    }

    RpcEngine rpc() {
        return rpc;
    }

    Exchange exchange() {
        return exchange;
    }

    QueueReplicas replicas() {
        return replicas;
    }

    QueueEngine queues() {
        return queues;
    }

    TransactionEngine transactions() {
        return transactions;
    }

    CacheEngine cache() {
        return cache;
    }

    /** Returns the status of the journal in the worst state; empty if no journal is open. */
    Optional<JournalStatus> storage() {
        return journals().max(Comparator.comparing(JournalStatus::state));
    }

    Stream<JournalStatus> journals() {
        return Stream.of(
                        journal().flatMap(JournalStore::status),
                        LazyDurables.status(durables),
                        replicaDisk.status(),
                        sharedRegistry.flatMap(ClusterRegistry::storage))
                .flatMap(Optional::stream);
    }

    @Override
    public void close() {
        Shutdown.closeAll(started);
    }
}
