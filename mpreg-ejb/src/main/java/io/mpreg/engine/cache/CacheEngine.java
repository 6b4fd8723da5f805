package io.mpreg.engine.cache;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.cache.peer.Peers;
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
    private final Cascade cascade;
    private final CacheCore core;
    private final Figures figures;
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
            Optional<Peers> peers,
            MemoryBudget memory) {
        this.settings = settings;
        this.router = router;
        this.timers = platform.timers();
        Ledger ledger =
                new Ledger(platform.clock(), memory, memory.account("cache", this::giveBack));

        Announcer announcer = new Announcer(node, platform.clock(), ulids, router, monitor);
        Regions regions = new Regions(settings, ledger, this::attach);
        if (peers.isPresent()) {
            PeerDesk desk = new PeerDesk(node, platform.clock(), ulids, router, peers.get());
            PeerCluster joined =
                    new PeerCluster(settings, platform, regions, ledger, announcer, desk);
            this.cluster = joined;
            joined.listenTo(peers.get());
        } else {
            this.cluster = new SingleNode(node.node(), regions);
        }
        this.cascade = new Cascade(regions, ledger, announcer, cluster);
        Loading loading = new Loading(ledger, announcer, ulids, settings.loadTimeout());
        this.core = new CacheCore(regions, cascade, loading, announcer, cluster);
        this.figures =
                new Figures(
                        regions,
                        platform.clock(),
                        router,
                        ulids,
                        node,
                        settings.coordination().analyticsInterval());
        monitor.counts(MpregSystem.CACHE, regions::uses);
        subscribe(
                ForeignInvalidation.pattern(node.cluster()),
                new ForeignInvalidation(node.cluster(), cascade));
        for (Trigger trigger : settings.triggers()) {
            String id = "cache-rule-" + ulids.next();
            subscribe(
                    trigger.on(),
                    new InvalidationRule(id, trigger.region(), trigger.what(), cascade));
        }
        this.timer = timers.schedule(settings.coordination().gossipInterval(), this::tick);
    }

    private void giveBack(long bytes) {
        core.regions().giveBack(bytes);
        cascade.settle();
    }

    private CacheCluster.RegionListener attach(Region region) {
        return cluster.attach(region);
    }

    private void tick() {
        if (core.isOpen()) {
            core.regions().all().forEach(Region::upkeep);
            cascade.settle();
            cluster.tick();
            figures.tick();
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
        return new RegionClient(core, context, Names.region(region), Cause.of(correlation));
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
    public Optional<Reservation> reserve(
            String region, String key, PutOptions options, Optional<String> correlation) {
        core.open();
        Names.key(key);
        Names.options(options);
        return core.loading()
                .reserve(
                        core.regions().obtain(Names.region(region)),
                        key,
                        options,
                        Cause.of(correlation))
                .map(place -> new Reservation(place, cascade));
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
