package io.mpreg.engine.system;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.engine.access.AccessRules;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.consensus.JournalDisk;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.metric.Metrics;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.registry.ClusterRegistry;
import io.mpreg.engine.registry.LoneRegistry;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.registry.spi.RegistrySettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.witness.CastingVote;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The services that all systems of a node share. They open first and close last.
 *
 * @param stores the stores that replace the journals in the data folder, if any
 * @param cluster the other members; empty for a node that is alone. It starts when all systems
 *     listen to it
 * @param registry the definitions of the cluster, or those of a node that is alone
 * @param access the rules of the registry, which are in force before any system opens
 * @param parts the services that must be closed
 */
public record NodeServices(
        NodeSettings settings,
        NodeInfo info,
        Platform platform,
        UlidSource ulids,
        Gate gate,
        MemoryBudget memory,
        NodeMonitor monitor,
        Metrics metrics,
        Optional<NodeStores> stores,
        Optional<Cluster> cluster,
        Registry registry,
        AccessRules access,
        OpenParts parts)
        implements AutoCloseable {

    /**
     * Definitions are small and change seldom, so their journal needs little of the disk and the
     * heap. A segment holds the largest one: a queue with 1000 patterns of 1 KiB.
     */
    public static final JournalSettings REGISTRY_JOURNAL =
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

    /**
     * Opens the services and recovers the registry.
     *
     * @param group the way to the other members, which the cluster starts and closes; empty for a
     *     node that is alone
     * @throws io.mpreg.api.MpregStorageException if the registry cannot be read or is in use
     */
    public static NodeServices open(
            NodeSettings settings,
            Platform platform,
            Optional<NodeStores> stores,
            Optional<Group> group) {
        return open(settings, platform, stores, group, Optional.empty());
    }

    /** Opens the services of a node that may have a witness. The caller closes the table. */
    public static NodeServices open(
            NodeSettings settings,
            Platform platform,
            Optional<NodeStores> stores,
            Optional<Group> group,
            Optional<VoteTable> table) {
        return OpenParts.allOrNone(parts -> open(settings, platform, stores, group, table, parts));
    }

    private static NodeServices open(
            NodeSettings settings,
            Platform platform,
            Optional<NodeStores> stores,
            Optional<Group> group,
            Optional<VoteTable> table,
            OpenParts parts) {
        NodeInfo info = settings.identity().info();
        UlidSource ulids =
                new UlidSource(platform.clock(), () -> ThreadLocalRandom.current().nextLong());
        MemoryBudget memory = new MemoryBudget(settings.memory(), platform.workers());
        NodeMonitor monitor = parts.add(new NodeMonitor(settings.monitor(), info, platform, ulids));
        MemoryGauges.register(monitor, memory);
        Optional<ReplicaDisk> given = stores.flatMap(NodeStores::registry);
        ReplicaDisk disk =
                given.orElseGet(
                        () ->
                                new JournalDisk(
                                        settings.data().resolve("registry"),
                                        REGISTRY_JOURNAL,
                                        platform));
        Cluster cluster = null;
        Registry registry;
        if (group.isPresent()) {
            cluster =
                    parts.add(
                            new Cluster(
                                    settings.cluster(),
                                    info.version(),
                                    group.get(),
                                    platform,
                                    memory));
            cluster.metrics(monitor::gauge);
            CastingVote vote =
                    parts.add(new CastingVote(cluster, info.cluster(), platform, disk, table));
            cluster.witness(vote);
            RegistrySettings rules =
                    new RegistrySettings(
                            settings.cluster().withoutMajority(),
                            settings.queue().owners().ownerWait());
            registry =
                    parts.add(
                            new ClusterRegistry(
                                    rules, info, cluster, platform, ulids, disk, memory));
            vote.load();
        } else {
            Optional<ReplicaDisk> own = stores.isPresent() ? given : Optional.of(disk);
            registry = parts.add(new LoneRegistry(info, own, ulids, memory));
        }
        Gate gate = new Gate(settings.gate(), platform.clock());
        if (cluster != null) {
            gate.refuseWorkWhile(cluster.witness()::overruling);
        }
        Questions questions = Questions.of(Optional.ofNullable(cluster), info.node());
        AccessRules access = parts.add(new AccessRules(gate, registry, questions, platform));
        return new NodeServices(
                settings,
                info,
                platform,
                ulids,
                gate,
                memory,
                monitor,
                new Metrics(platform.clock()),
                stores,
                Optional.ofNullable(cluster),
                registry,
                access,
                parts);
    }

    /** Returns the registry of the cluster; empty for a node that is alone. */
    public Optional<ClusterRegistry> sharedRegistry() {
        return registry instanceof ClusterRegistry shared ? Optional.of(shared) : Optional.empty();
    }

    /** Creates the context in which the node acts for a caller, with callbacks on its workers. */
    public ClientContext context(Caller caller, ValueCodec codec) {
        return new ClientContext(caller, codec, gate, platform.workers());
    }

    @Override
    public void close() {
        parts.close();
    }
}
