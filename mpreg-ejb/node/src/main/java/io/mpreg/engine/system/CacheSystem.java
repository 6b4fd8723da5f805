package io.mpreg.engine.system;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.time.Timers;

/** The cache of a node, connected to the router, the monitor and the other members. */
public record CacheSystem(CacheEngine engine) implements AutoCloseable {

    /** Opens the cache with its configured regions. */
    public static CacheSystem open(NodeServices node, RouterSystem routing) {
        NodeMonitor monitor = node.monitor();
        Timers timers = node.platform().timers();
        CacheEngine engine =
                new CacheEngine(
                        node.settings().cache(),
                        node.info(),
                        node.platform(),
                        node.ulids(),
                        routing.router(),
                        monitor,
                        node.cluster()
                                .map(
                                        members ->
                                                CacheEngine.peers(
                                                        members,
                                                        timers,
                                                        node.memory(),
                                                        monitor::gauge)),
                        node.memory());
        node.cluster().ifPresent(members -> engine.watchNames(members.catalog().names("region")));
        engine.follow(node.registry(), node.info().node());
        node.gate().findRegionOwnersBy(engine::owner);
        monitor.activities().add(MpregSystem.CACHE, engine::activities);
        return new CacheSystem(engine);
    }

    @Override
    public void close() {
        engine.close();
    }
}
