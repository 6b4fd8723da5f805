package io.mpreg.engine.cache.cluster;

import io.mpreg.api.cache.CacheCheck;
import io.mpreg.api.cache.PeerWarmUp;
import io.mpreg.engine.cache.operation.CacheEventPublisher;
import io.mpreg.engine.cache.operation.InvalidationCascade;
import io.mpreg.engine.cache.region.CacheCluster;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionDefinition;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.cache.region.SharedRegionState;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The cluster of a node that can have peers. It gives each region the coordinator for its mode.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class PeerCluster implements CacheCluster {

    private final CacheSettings settings;
    private final Regions regions;
    private final CacheEventPublisher events;
    private final PeerOutbox outbox;
    private final InvalidationCascade cascade;
    private final RegionDirectory directory;
    private final PeerInbox inbox;
    private final ConsistencyRepair repairs;
    private final PeerFetcher fetcher;

    public PeerCluster(
            CacheSettings settings,
            Platform platform,
            Regions regions,
            SharedRegionState shared,
            CacheEventPublisher events,
            PeerOutbox outbox) {
        this.settings = settings;
        this.regions = regions;
        this.events = events;
        this.outbox = outbox;
        this.cascade = new InvalidationCascade(regions, shared, events, this);
        Duration timeout = settings.coordination().checkTimeout();
        ConsistencyChecker consistency = new ConsistencyChecker(outbox, platform.timers(), timeout);
        this.directory = new RegionDirectory(regions, cascade, outbox);
        this.inbox = new PeerInbox(regions, directory, cascade, outbox, consistency);
        this.repairs = new ConsistencyRepair(regions, cascade, consistency, platform);
        this.fetcher = new PeerFetcher(outbox, platform, timeout);
    }

    /** Starts to receive messages from peers. */
    public void listenTo(CachePeers peers) {
        peers.deliverTo(inbox::receive);
    }

    /** Sends the regions and their progress to a peer that is new or has missed messages. */
    public void greet(String peer) {
        directory.sendAll(peer, false);
        outbox.send(peer, inbox.digest());
    }

    /** Tells all peers which writes this node holds. */
    public void broadcastDigest() {
        outbox.broadcast(inbox.digest());
    }

    /**
     * Returns whether this node has all that a peer's latest digest names, and asks for the rest.
     */
    public boolean catchUp(String peer) {
        boolean whole = true;
        for (Region region : regions.all()) {
            whole &= RegionCoordinator.of(region).catchUp(peer);
        }
        return whole;
    }

    /** Sends the new lifetimes of entries to a peer that may have missed some. */
    public void repeatLifetimes(String peer) {
        regions.all().forEach(region -> RegionCoordinator.of(region).repeatLifetimes(peer));
    }

    /** Begins or ends the time in which the node fetches its first copy of the regions. */
    public void starting(boolean now) {
        outbox.starting(now);
    }

    /** Returns whether a starting node still lacks entries of a region that its peers have. */
    public static boolean isFetching(Region region) {
        return RegionCoordinator.of(region).isFetching();
    }

    /** Returns the replicated keys of a shared region. */
    public static ReplicatedKeys keys(Region region) {
        return RegionCoordinator.of(region).keys();
    }

    /** Returns whether any region is known to miss writes of peers. */
    public boolean isBehind() {
        return regions.all().stream().anyMatch(region -> RegionCoordinator.of(region).isBehind());
    }

    /** Drops the entries of all regions that a missed invalidation of a peer could have named. */
    public void dropCopies(String peer) {
        regions.all().forEach(region -> RegionCoordinator.of(region).dropCopies(peer));
    }

    @Override
    public RegionDefinition define(RegionDefinition wanted) {
        return directory.define(wanted);
    }

    @Override
    public RegionListener attach(Region region) {
        Supplier<ReplicationCoordinator> replication =
                () -> new ReplicationCoordinator(region, settings, outbox, cascade, events);
        return switch (region.spec().mode()) {
            case LOCAL -> RegionCoordinator.LOCAL;
            case INVALIDATION -> new InvalidationCoordinator(region, outbox, cascade, replication);
            case REPLICATED -> replication.get();
        };
    }

    @Override
    public void invalidated(String name, Invalidation invalidation) {
        Region region = regions.find(name);
        if (region != null) {
            RegionCoordinator.of(region).invalidated(invalidation);
        } else {
            directory.invalidateUnknown(name, invalidation);
        }
    }

    @Override
    public void regionRemoved(String region) {
        directory.remove(region);
    }

    @Override
    public CompletionStage<CacheCheck> check(String region, boolean repair) {
        return repairs.check(region, repair);
    }

    @Override
    public CompletionStage<PeerWarmUp> fetch(Region region) {
        return fetcher.fetch(region);
    }

    @Override
    public void tick() {
        directory.tick();
        inbox.tick();
    }
}
