package io.mpreg.engine.cache.member;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.SimulatedGroup;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** Caches without the other systems, on a simulated network. */
final class SimulatedCaches {
    static final ClientContext CALLER =
            new ClientContext(
                    Caller.local("shop"),
                    Codecs.plain(),
                    new Gate(GateSettings.defaults()),
                    Runnable::run);

    final SimulatedNetwork network;
    private final CacheSettings settings;
    private final Map<String, CacheEngine> engines = new HashMap<>();

    SimulatedCaches(long seed, CacheSettings settings) {
        this.network = new SimulatedNetwork(seed);
        this.settings = settings;
        List.of("a", "b", "c").forEach(this::start);
        pass(100);
    }

    /** Starts a node whose clock is hours off. */
    void start(String node) {
        SimulatedGroup group = network.group(node);
        Platform platform =
                group.clockOffset(Duration.ofHours(group.self().incarnation() % 3)).platform();
        MemoryBudget memory = MemoryBudget.unlimited();
        NodeInfo info = new NodeInfo(node, "lab", "test");
        Cluster cluster = new Cluster(ClusterSettings.defaults(), "test", group, platform, memory);
        engines.put(
                node,
                new CacheEngine(
                        settings,
                        info,
                        platform,
                        new UlidSource(platform.clock(), new SplittableRandom(1)),
                        new UnifiedRouter(info),
                        Monitor.OFF,
                        Optional.of(new ClusterPeers(cluster, platform.timers(), memory)),
                        memory));
        cluster.start();
    }

    void kill(String node) {
        network.kill(node);
        engines.remove(node).close();
    }

    CacheEngine engine(String node) {
        return engines.get(node);
    }

    CacheClient on(String node) {
        return engine(node).client(CALLER, "r");
    }

    void replicate() {
        on("a").configure(RegionSpec.defaults().mode(RegionSpec.Mode.REPLICATED));
        pass(10);
    }

    void pass(long millis) {
        network.advance(Duration.ofMillis(millis));
    }
}
