package io.mpreg.engine.system;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.consensus.JournalDisk;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.registry.ClusterRegistry;
import io.mpreg.engine.registry.LoneRegistry;
import io.mpreg.engine.registry.spi.RegistrySettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import java.time.Duration;
import java.util.Optional;

/** The opening of a node's registry on its journal. */
final class NodeRegistries {
    /**
     * Definitions are small and change seldom, so their journal needs little of the disk and the
     * heap. A segment holds the largest one: a queue with 1000 patterns of 1 KiB.
     */
    private static final JournalSettings JOURNAL =
            new JournalSettings(
                    1 << 20,
                    0,
                    JournalSettings.RESERVE + 1,
                    64 << 10,
                    8 << 20,
                    8_192,
                    Duration.ofSeconds(5),
                    0.4,
                    4,
                    Duration.ZERO);

    private NodeRegistries() {}

    static ClusterRegistry shared(
            NodeSettings settings,
            Cluster cluster,
            Platform platform,
            UlidSource ulids,
            Optional<NodeStores> stores,
            MemoryBudget memory) {
        return new ClusterRegistry(
                new RegistrySettings(
                        settings.cluster().withoutMajority(),
                        settings.queue().owners().ownerWait()),
                settings.identity().info(),
                cluster,
                platform,
                ulids,
                stores.flatMap(NodeStores::registry).orElseGet(() -> disk(settings, platform)),
                memory);
    }

    static LoneRegistry lone(
            NodeSettings settings,
            Platform platform,
            UlidSource ulids,
            Optional<NodeStores> stores,
            MemoryBudget memory) {
        return new LoneRegistry(
                settings.identity().info(),
                stores.isPresent()
                        ? stores.get().registry()
                        : Optional.of(disk(settings, platform)),
                ulids,
                memory);
    }

    private static ReplicaDisk disk(NodeSettings settings, Platform platform) {
        return new JournalDisk(settings.data().resolve("registry"), JOURNAL, platform);
    }
}
