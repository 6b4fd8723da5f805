package io.mpreg.engine.cache.region;

import io.mpreg.api.cache.CacheCheck;
import io.mpreg.api.cache.PeerWarmUp;
import io.mpreg.engine.cache.spi.Invalidation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The cluster of a node without peers: nothing is sent, and every check agrees. */
public final class SingleNode implements CacheCluster {

    private final String node;
    private final Regions regions;

    public SingleNode(String node, Regions regions) {
        this.node = node;
        this.regions = regions;
    }

    @Override
    public RegionListener attach(Region region) {
        return RegionListener.NONE;
    }

    @Override
    public void invalidated(String region, Invalidation invalidation) {}

    @Override
    public void regionRemoved(String region) {}

    @Override
    public CompletionStage<CacheCheck> check(String name, boolean repair) {
        Region region = regions.find(name);
        long size = region == null ? 0 : region.stats().size();
        return CompletableFuture.completedFuture(
                new CacheCheck(size, List.of(), false, 0, Map.of(node, size), Set.of()));
    }

    @Override
    public CompletionStage<PeerWarmUp> fetch(Region region) {
        return CompletableFuture.completedFuture(
                new PeerWarmUp(Optional.empty(), 0, region.size()));
    }

    @Override
    public void tick() {}
}
