package io.mpreg.engine.cache;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.cache.cluster.FederatedInvalidation;
import io.mpreg.engine.cache.cluster.PeerCluster;
import io.mpreg.engine.cache.cluster.PeerOutbox;
import io.mpreg.engine.cache.operation.CacheContext;
import io.mpreg.engine.cache.operation.CacheEventPublisher;
import io.mpreg.engine.cache.operation.ChangeCause;
import io.mpreg.engine.cache.operation.EntryLoader;
import io.mpreg.engine.cache.operation.InvalidationCascade;
import io.mpreg.engine.cache.operation.InvalidationRule;
import io.mpreg.engine.cache.operation.RegionClient;
import io.mpreg.engine.cache.operation.RegionMetricsPublisher;
import io.mpreg.engine.cache.region.CacheCluster;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.cache.region.SharedRegionState;
import io.mpreg.engine.cache.region.SingleNode;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.InvalidationTrigger;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The cache of a node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. It has none of its own: everything runs
 * on the threads of those who call, on that of the timer and on those that bring messages of other
 * nodes; values are refreshed on the node's workers.
 *
 * <p><b>Failure.</b> After {@link #close} every operation fails with {@link ErrorCode#UNAVAILABLE}.
 */
public final class CacheEngine implements AutoCloseable {

    private final CacheSettings settings;
    private final Router router;
    private final Timers timers;
    private final CacheCluster cluster;
    private final InvalidationCascade cascade;
    private final CacheContext core;
    private final RegionMetricsPublisher metrics;
    private final Map<RouteReceiver, TopicPattern> receivers = new ConcurrentHashMap<>();
    private volatile Timers.@Nullable Timer timer;

    /** The cache of a node on its own. */
    public CacheEngine(
            CacheSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor) {
        this(
                settings,
                node,
                platform,
                ulids,
                router,
                monitor,
                Optional.empty(),
                MemoryBudget.unlimited());
    }

    /**
     * @param peers the caches of the other nodes of the cluster
     * @param memory what the values of all regions are booked on
     */
    public CacheEngine(
            CacheSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor,
            Optional<CachePeers> peers,
            MemoryBudget memory) {
        this.settings = settings;
        this.router = router;
        this.timers = platform.timers();
        SharedRegionState shared =
                new SharedRegionState(
                        platform.clock(), memory, memory.account("cache", this::reclaim));

        CacheEventPublisher events =
                new CacheEventPublisher(node, platform.clock(), ulids, router, monitor);
        Regions regions = new Regions(settings, shared, this::attach);
        if (peers.isPresent()) {
            PeerOutbox outbox = new PeerOutbox(node, platform.clock(), ulids, router, peers.get());
            PeerCluster joined =
                    new PeerCluster(settings, platform, regions, shared, events, outbox);
            this.cluster = joined;
            joined.listenTo(peers.get());
        } else {
            this.cluster = new SingleNode(node.node(), regions);
        }
        this.cascade = new InvalidationCascade(regions, shared, events, cluster);
        EntryLoader loading = new EntryLoader(shared, events, ulids, settings.loadTimeout());
        this.core = new CacheContext(regions, cascade, loading, events, cluster);
        this.metrics =
                new RegionMetricsPublisher(
                        regions,
                        platform.clock(),
                        router,
                        ulids,
                        node,
                        settings.coordination().analyticsInterval());
        monitor.counts(MpregSystem.CACHE, regions::uses);
        subscribe(
                FederatedInvalidation.pattern(node.cluster()),
                new FederatedInvalidation(node.cluster(), cascade));
        for (InvalidationTrigger trigger : settings.triggers()) {
            String id = "cache-rule-" + ulids.next();
            subscribe(
                    trigger.on(),
                    new InvalidationRule(id, trigger.region(), trigger.invalidation(), cascade));
        }
        this.timer = timers.schedule(settings.coordination().gossipInterval(), this::tick);
    }

    private void reclaim(long bytes) {
        core.regions().reclaim(bytes);
        cascade.processEvictions();
    }

    private CacheCluster.RegionListener attach(Region region) {
        return cluster.attach(region);
    }

    private void tick() {
        if (core.isOpen()) {
            core.regions().all().forEach(Region::maintain);
            cascade.processEvictions();
            cluster.tick();
            metrics.tick();
            timer = timers.schedule(settings.coordination().gossipInterval(), this::tick);
        }
    }

    /**
     * One region on behalf of a caller; the region appears with its first write.
     *
     * @throws io.mpreg.api.MpregRequestException if the name is not valid
     */
    public CacheClient client(ClientContext context, String region) {
        return client(context, region, Optional.empty());
    }

    /**
     * One region on behalf of a caller, for requests that belong together with others.
     *
     * @param correlation what ties them together, as the monitor shows it
     */
    public CacheClient client(ClientContext context, String region, Optional<String> correlation) {
        return open(context, region, correlation);
    }

    RegionClient open(ClientContext context, String region, Optional<String> correlation) {
        return new RegionClient(
                core, context, CacheNames.region(region), ChangeCause.of(correlation));
    }

    /** All regions on behalf of a caller; to be kept as long as the caller is there. */
    public CacheClients clients(ClientContext context) {
        return new CacheClients(this, context);
    }

    private void subscribe(TopicPattern pattern, RouteReceiver receiver) {
        receivers.put(receiver, pattern);
        router.add(pattern, receiver);
    }

    /** The names of the regions that there are. */
    public Set<String> regions() {
        Set<String> names = new TreeSet<>();
        core.regions().all().forEach(region -> names.add(region.name()));
        return names;
    }

    /**
     * Reserves the place of a value that is about to be computed, for values of which the caller
     * learns later, on any thread. What is invalidated meanwhile is not kept.
     *
     * @return empty if the key has an entry or somebody computes it already
     */
    public Optional<LoadReservation> reserve(
            String region, String key, PutOptions options, Optional<String> correlation) {
        core.ensureOpen();
        CacheNames.key(key);
        CacheNames.options(options);
        return core.loader()
                .reserve(
                        core.regions().obtain(CacheNames.region(region)),
                        key,
                        options,
                        ChangeCause.of(correlation))
                .map(place -> new LoadReservation(place, cascade));
    }

    @Override
    public void close() {
        core.close();
        Timers.Timer last = timer;
        if (last != null) {
            last.cancel();
        }
        receivers.forEach((receiver, pattern) -> router.remove(pattern, receiver));
    }
}
