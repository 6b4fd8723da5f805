package io.mpreg.engine.cache;

import io.mpreg.api.cache.CacheCheck;
import io.mpreg.api.cache.PeerWarmUp;
import io.mpreg.engine.cache.peer.Peers;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * The cluster of a node that can have peers. It gives each region the coordinator for its mode.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PeerCluster implements CacheCluster {

    private final CacheSettings settings;
    private final Regions regions;
    private final Announcer announcer;
    private final PeerDesk desk;
    private final Cascade cascade;
    private final PeerInbox inbox;
    private final Checkup checkup;
    private final Fetching fetching;

    PeerCluster(
            CacheSettings settings,
            Platform platform,
            Regions regions,
            Ledger ledger,
            Announcer announcer,
            PeerDesk desk) {
        this.settings = settings;
        this.regions = regions;
        this.announcer = announcer;
        this.desk = desk;
        this.cascade = new Cascade(regions, ledger, announcer, this);
        Duration timeout = settings.coordination().checkTimeout();
        Consistency consistency = new Consistency(desk, platform.timers(), timeout);
        this.inbox = new PeerInbox(regions, cascade, desk, consistency);
        this.checkup = new Checkup(regions, cascade, consistency, platform);
        this.fetching = new Fetching(desk, platform, timeout);
    }

    /** Starts to receive messages from peers. */
    void listenTo(Peers peers) {
        peers.deliverTo(inbox::receive);
    }

    @Override
    public RegionListener attach(Region region) {
        return switch (region.spec().mode()) {
            case LOCAL -> Coordinator.LOCAL;
            case INVALIDATION -> new Invalidating(region, desk, cascade);
            case REPLICATED -> new Replicating(region, settings, desk, cascade, announcer);
        };
    }

    @Override
    public void invalidated(String name, Invalidation invalidation) {
        Region region = regions.find(name);
        if (region != null) {
            Coordinator.of(region).invalidated(invalidation);
        } else {
            desk.invalidateElsewhere(name, invalidation);
        }
    }

    @Override
    public void regionRemoved(String region) {
        desk.removeElsewhere(region);
    }

    @Override
    public CompletionStage<CacheCheck> check(String region, boolean repair) {
        return checkup.check(region, repair);
    }

    @Override
    public CompletionStage<PeerWarmUp> fetch(Region region) {
        return fetching.fetch(region);
    }

    @Override
    public void tick() {
        inbox.tick();
    }
}
