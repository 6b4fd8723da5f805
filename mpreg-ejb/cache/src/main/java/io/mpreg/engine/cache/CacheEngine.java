package io.mpreg.engine.cache;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheStats;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.cluster.PeerCluster;
import io.mpreg.engine.cache.cluster.PeerOutbox;
import io.mpreg.engine.cache.member.ClusterPeers;
import io.mpreg.engine.cache.member.MemberCache;
import io.mpreg.engine.cache.operation.CacheContext;
import io.mpreg.engine.cache.operation.CacheEventPublisher;
import io.mpreg.engine.cache.operation.ChangeCause;
import io.mpreg.engine.cache.operation.EntryLoader;
import io.mpreg.engine.cache.operation.InvalidationCascade;
import io.mpreg.engine.cache.operation.InvalidationRule;
import io.mpreg.engine.cache.operation.RegionClient;
import io.mpreg.engine.cache.operation.RegionMetricsPublisher;
import io.mpreg.engine.cache.region.CacheCluster;
import io.mpreg.engine.cache.region.KeyCoordination;
import io.mpreg.engine.cache.region.LocalLoadQueue;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.cache.region.SharedRegionState;
import io.mpreg.engine.cache.region.SingleNode;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.InvalidationTrigger;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.spi.LastInvalidation;
import io.mpreg.engine.cache.spi.RegionChange;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.TopicPattern;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The cache of a node.
 *
 * <p><b>Threads.</b> Thread-safe. The cache owns no thread: it runs on the threads of callers, of
 * the timer and of the peer transport. Refreshes run on the caller's callback executor.
 *
 * <p><b>Failure.</b> After {@link #close} every operation fails with {@link
 * io.mpreg.api.ErrorCode#UNAVAILABLE}.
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
    private volatile @Nullable StoredRegions stored;

    /**
     * Creates a cache.
     *
     * @param peers the transport to other nodes; empty for a single node
     * @param memory the budget that all regions share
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

        CacheEventPublisher events =
                new CacheEventPublisher(node, platform.clock(), ulids, router, monitor);
        SharedRegionState shared =
                new SharedRegionState(
                        platform.clock(),
                        memory,
                        memory.account("cache", this::reclaim),
                        events::watches);
        Regions regions = new Regions(settings, shared, this::cluster);
        KeyCoordination keys = new LocalLoadQueue(timers);
        if (peers.isPresent()) {
            PeerOutbox outbox = new PeerOutbox(node, platform.clock(), ulids, router, peers.get());
            PeerCluster joined =
                    new PeerCluster(settings, platform, regions, shared, events, outbox);
            this.cluster = joined;
            joined.listenTo(peers.get());
            if (peers.get() instanceof ClusterPeers members) {
                keys = new MemberCache(members, joined, regions, shared, platform);
            }
        } else {
            this.cluster = new SingleNode(node.node(), regions);
        }
        this.cascade = new InvalidationCascade(regions, shared, events, cluster);
        EntryLoader loading = new EntryLoader(shared, events, ulids, settings.loadTimeout(), keys);
        this.core = new CacheContext(regions, cascade, loading, events, cluster, keys);
        this.metrics =
                new RegionMetricsPublisher(
                        regions,
                        platform.clock(),
                        router,
                        ulids,
                        node,
                        settings.coordination().analyticsInterval());
        monitor.counts(MpregSystem.CACHE, regions::uses);
        for (InvalidationTrigger trigger : settings.triggers()) {
            // The same rule has the same id on all nodes.
            String id =
                    "cache-rule-"
                            + UUID.nameUUIDFromBytes(
                                    trigger.toString().getBytes(StandardCharsets.UTF_8));
            for (TopicPattern pattern : trigger.patterns()) {
                subscribe(
                        pattern,
                        new InvalidationRule(
                                id, trigger.region(), trigger.invalidation(), cascade));
            }
        }
        settings.regions().keySet().forEach(regions::obtain);
        this.timer = timers.upkeep(settings.coordination().gossipInterval(), this::tick);
    }

    /** Returns the transport over the links of a cluster, and registers its metric. */
    public static CachePeers peers(
            Cluster cluster,
            Timers timers,
            MemoryBudget memory,
            BiConsumer<String, Supplier<? extends Number>> metrics) {
        ClusterPeers peers = new ClusterPeers(cluster, timers, memory);
        metrics.accept("cache.cluster.dropped", peers::dropped);
        return peers;
    }

    /** Follows the regions in the registry, before the cluster starts. */
    public void follow(Registry registry, String node) {
        StoredRegions regions = new StoredRegions(registry, node, core.regions(), cascade);
        stored = regions;
        regions.tick();
    }

    /** Returns the regions in the registry that the cache {@link #follow}s. */
    public StoredRegions stored() {
        return Objects.requireNonNull(stored);
    }

    private void reclaim(long bytes) {
        core.regions().reclaim(bytes);
        cascade.processEvictions();
    }

    private CacheCluster cluster() {
        return cluster;
    }

    private void tick() {
        if (core.isOpen()) {
            core.regions().all().forEach(Region::maintain);
            // Expiries are otherwise noticed only by the next use.
            core.regions().all().stream().filter(core.events()::watches).forEach(Region::cleanUp);
            cluster.tick();
            Optional.ofNullable(stored).ifPresent(StoredRegions::tick);
            cascade.processEvictions();
            metrics.tick();
            timer = timers.upkeep(settings.coordination().gossipInterval(), this::tick);
        }
    }

    /**
     * Returns a caller's client of a region. The first write creates the region.
     *
     * @throws io.mpreg.api.MpregRequestException if the name is not valid
     */
    public CacheClient client(ClientContext context, String region) {
        return client(context, region, Optional.empty());
    }

    /**
     * Returns a caller's client of a region for related requests.
     *
     * @param correlation the id under which the monitor shows the requests
     */
    public CacheClient client(ClientContext context, String region, Optional<String> correlation) {
        return open(context, region, correlation);
    }

    RegionClient open(ClientContext context, String region, Optional<String> correlation) {
        return new RegionClient(
                core,
                context,
                CacheNames.region(region),
                ChangeCause.of(correlation, ChangeCause.Source.REQUEST, context.caller().owner()));
    }

    /** Returns the region clients of a caller, which should keep them for its lifetime. */
    public CacheClients clients(ClientContext context) {
        return new CacheClients(this, context);
    }

    private void subscribe(TopicPattern pattern, RouteReceiver receiver) {
        receivers.put(receiver, pattern);
        router.add(pattern, receiver);
    }

    /** Returns this node's statistics of each region, by name. */
    public Map<String, CacheStats> regionStats() {
        Map<String, CacheStats> all = new TreeMap<>();
        core.regions().all().forEach(region -> all.put(region.name(), region.stats()));
        return all;
    }

    /** Returns the names of the existing regions. */
    public Set<String> regions() {
        Set<String> names = new TreeSet<>();
        core.regions().all().forEach(region -> names.add(region.name()));
        return names;
    }

    /** Returns the settings of a region, if it exists. */
    public Optional<RegionSpec> spec(String region) {
        return Optional.ofNullable(core.regions().find(region)).map(Region::spec);
    }

    /** Returns the settings of a region with the node's defaults filled in, if it exists. */
    public Optional<RegionSpec> effectiveSpec(String region) {
        return spec(region)
                .map(
                        spec ->
                                spec.maxEntries(settings.entriesOf(spec))
                                        .maxBytes(settings.bytesOf(spec))
                                        .timeToLive(
                                                settings.timeToLiveOf(spec).orElse(Duration.ZERO)));
    }

    /** Returns the inputs of an entry; none if the key has no entry. */
    public Set<String> dependsOn(String region, String key) {
        return Optional.ofNullable(core.regions().find(region))
                .map(found -> found.peek(key))
                .map(entry -> CacheNames.dependsOn(region, entry.attributes().inputs()))
                .orElse(Set.of());
    }

    /** Returns the latest invalidation of a key, while this node remembers it. */
    public Optional<LastInvalidation> lastInvalidation(String region, String key) {
        return core.events().log().last(new KeyRef(region, key));
    }

    /**
     * Sets the one watcher of the writes and invalidations that begin on this node. It runs on the
     * caller's thread, without locks.
     */
    public void watchChanges(Predicate<String> regions, Consumer<RegionChange> watcher) {
        core.events().changes().watch(regions, watcher);
    }

    /**
     * Repeats another cluster's change without blocking or reporting it to the watcher. Only a
     * replicated region takes the value.
     */
    public void applyForeign(ClientContext context, String cluster, RegionChange change) {
        CacheClient region =
                new RegionClient(
                        core,
                        context,
                        CacheNames.region(change.region()),
                        ChangeCause.of(change.correlation(), ChangeCause.Source.CLUSTER, cluster));
        String selector = change.invalidation().value();
        if (change.value().isPresent()
                && spec(change.region()).map(RegionSpec::mode).orElse(settings.mode())
                        == RegionSpec.Mode.REPLICATED) {
            region.put(selector, change.value().get(), change.options().ifAbsent(false));
            return;
        }
        switch (change.invalidation().by()) {
            case KEY -> region.invalidate(selector);
            case PATTERN -> region.invalidatePattern(selector);
            case TAG -> region.invalidateTag(selector);
            case DEPENDENCY -> region.invalidateDependency(selector);
        }
    }

    /** Returns the owner of a region; empty if it has none. */
    public String owner(String region) {
        return core.regions().owner(region);
    }

    /**
     * Reports the name of each present and new region with true, and of each removed one with
     * false.
     */
    public void watchNames(BiConsumer<String, Boolean> watcher) {
        core.regions().watchNames(watcher);
    }

    /**
     * Reserves a key for a value that the caller supplies later, on any thread. The value is not
     * stored if the key is invalidated meanwhile.
     *
     * @return empty if the key has an entry or a load in flight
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

    /** Lets the peers fetch the entries that they lack, while the links are still up. */
    public void leave() {
        core.keys().leave();
    }

    @Override
    public void close() {
        core.close();
        Timers.cancel(timer);
        receivers.forEach((receiver, pattern) -> router.remove(pattern, receiver));
    }

    /** Reports the loads under way. */
    public void activities(Consumer<Activity> sink) {
        core.loader().activities(sink);
    }
}
