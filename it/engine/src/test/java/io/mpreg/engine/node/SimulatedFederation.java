package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.cluster.SimulatedGroup;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.federation.spi.FederationPort;
import io.mpreg.engine.federation.spi.FederationSettings;
import io.mpreg.engine.federation.spi.LinkDialler;
import io.mpreg.engine.federation.spi.LinkListener;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.witness.SimulatedDatabase;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whole nodes of several clusters on virtual time, with sockets that take a millisecond. Node
 * {@code a} and node {@code a-2} belong to cluster {@code a}.
 */
public final class SimulatedFederation implements AutoCloseable {

    private final SimulatedNetwork network;
    private final Map<String, LocalNode> nodes = new LinkedHashMap<>();
    private final List<End> ends = new CopyOnWriteArrayList<>();
    private final Set<Set<String>> cuts = ConcurrentHashMap.newKeySet();
    private final Map<String, String> users = new HashMap<>();
    private UnaryOperator<NodeSettings> change = settings -> settings;
    private Path data;
    private SimulatedDatabase database;
    private NodeDisks disks;
    private final Map<String, HeapDisk> registries = new HashMap<>();

    public SimulatedFederation(long seed) {
        network = new SimulatedNetwork(seed);
        network.clusters(SimulatedFederation::cluster);
    }

    /** Gives the nodes that start from now on journals in a folder. */
    public void onDisk(Path folder) {
        data = folder;
    }

    /** Gives the nodes that start from now on a witness, and disks that survive a restart. */
    public SimulatedDatabase witness() {
        disks = new NodeDisks(NodeDisks.Queues.HEAP, 1 << 20, 1);
        database = new SimulatedDatabase(1, time());
        return database;
    }

    /** Changes the settings of the nodes that start from now on. */
    public void change(UnaryOperator<NodeSettings> settings) {
        change = settings;
    }

    /** Gives the queues of a pattern three replicas on the nodes that start from now on. */
    public void replicate(String pattern) {
        replicate(pattern, 3);
    }

    public void replicate(String pattern, int number) {
        ReplicaSettings replicas =
                new ReplicaSettings(
                        List.of(new ReplicaSettings.Rule(TopicPattern.of(pattern), number)),
                        Duration.ofMinutes(10));
        change(
                settings ->
                        RecordCopy.of(settings)
                                .with(
                                        "queue",
                                        RecordCopy.of(settings.queue())
                                                .with("replication", replicas)
                                                .build())
                                .build());
    }

    /** Sets the user as which a node dials. */
    public void login(String node, String user) {
        users.put(node, user);
    }

    /**
     * Returns settings with links to the clusters of these nodes, which are separated by blanks.
     */
    public static FederationSettings linked(String gateways, FederationRule... rules) {
        Map<String, NeighbourSettings> links = new HashMap<>();
        Stream.of(gateways.split(" "))
                .filter(node -> !node.isEmpty())
                .collect(Collectors.groupingBy(SimulatedFederation::cluster))
                .forEach(
                        (cluster, all) ->
                                links.put(
                                        cluster,
                                        NeighbourSettings.of(
                                                all.stream()
                                                        .map(node -> URI.create("sim:" + node))
                                                        .toArray(URI[]::new))));
        return FederationSettings.of(links, List.of(rules));
    }

    private static String cluster(String node) {
        return node.split("-", -1)[0];
    }

    /** Starts a node without advancing the time. A node that is named like its cluster is alone. */
    public MpregClient start(String id, FederationSettings federation) {
        SimulatedGroup group = network.group(id);
        boolean alone = id.equals(cluster(id));
        nodes.keySet().stream()
                .filter(other -> !alone && !cluster(other).equals(cluster(id)))
                .forEach(other -> network.cut(id, other));
        NodeSettings settings =
                NodeSettings.defaults(
                        new NodeIdentity(id, cluster(id)),
                        data == null ? Path.of("unused") : data.resolve(id));
        LocalNode node =
                new LocalNode(
                        change.apply(settings).federated(federation),
                        group.platform(),
                        data == null ? Optional.of(stores(id, group)) : Optional.empty(),
                        alone ? Optional.empty() : Optional.of(group),
                        Optional.ofNullable(alone ? null : database)
                                .map(shared -> shared.table(id, group.platform().timers())));
        nodes.put(id, node);
        port(id).start(
                        new LinkDialler() {
                            @Override
                            public CompletionStage<Channel> dial(
                                    String cluster, URI url, LinkListener listener) {
                                return connect(id, url.getSchemeSpecificPart(), listener);
                            }

                            @Override
                            public void await(CompletableFuture<?> future) {
                                until(future::isDone);
                            }
                        });
        return client(id);
    }

    private NodeStores stores(String id, SimulatedGroup group) {
        return disks == null
                ? new NodeStores(
                        new MemoryStore(),
                        Optional.of(new HeapDisk(1 << 20)),
                        Optional.of(new HeapDisk(256 << 10)))
                : new NodeStores(
                        disks.openQueues(id, group.platform()),
                        Optional.of(disks.openReplicas(id)),
                        Optional.of(
                                registries.computeIfAbsent(id, any -> new HeapDisk(256 << 10))));
    }

    private CompletionStage<Channel> connect(String from, String to, LinkListener listener) {
        End near = new End(from, to);
        if (!nodes.containsKey(to) || near.isCut()) {
            return CompletableFuture.failedFuture(
                    MpregException.of(ErrorCode.UNAVAILABLE, "connection refused"));
        }
        End far = new End(to, from);
        far.receiver = listener;
        near.receiver = port(to).accept(far, users.getOrDefault(from, ""));
        ends.addAll(List.of(near, far));
        return CompletableFuture.completedFuture(near);
    }

    public LocalNode node(String id) {
        return Objects.requireNonNull(nodes.get(id), id);
    }

    /** Returns the number of records of a subject that are on a node's disk. */
    public int stateRecords(String id, String subject) {
        return node(id).queues().notes(subject).size();
    }

    public FederationPort port(String id) {
        return node(id).federation().orElseThrow();
    }

    public MpregClient client(String id) {
        return node(id).client("test", Codecs.plain());
    }

    public LinkStatus link(String node, String cluster) {
        return port(node).status().link(cluster).orElseThrow();
    }

    /** Returns the network within the clusters. */
    public SimulatedNetwork network() {
        return network;
    }

    public VirtualTime time() {
        return network.time();
    }

    public void advance(long millis) {
        network.advance(Duration.ofMillis(millis));
    }

    /** Advances the time, by two minutes at most, until a condition holds. */
    public void until(BooleanSupplier condition) {
        for (int millis = 0; millis < 120_000 && !condition.getAsBoolean(); millis += 2) {
            advance(2);
            if (data != null) {
                LockSupport.parkNanos(300_000);
            }
        }
        assertThat(condition.getAsBoolean()).as("the awaited condition").isTrue();
    }

    public <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        until(future::isDone);
        try {
            return future.join();
        } catch (CompletionException e) {
            throw (RuntimeException) e.getCause();
        }
    }

    /** Loses all frames between two clusters, and tells neither. */
    public void silence(String one, String other) {
        cuts.add(Set.of(one, other));
        ends.stream().filter(End::isCut).forEach(end -> end.broken = true);
    }

    /** Resets the sockets between two clusters, with the frames in flight, and refuses new ones. */
    public void cut(String one, String other) {
        silence(one, other);
        ends.stream().filter(End::isCut).forEach(End::reset);
    }

    public void heal() {
        cuts.clear();
    }

    /** Ends a node without a word to the others. */
    public void kill(String id) {
        network.kill(id);
        if (disks != null) {
            disks.cutPower(id);
            registries.computeIfPresent(id, (same, disk) -> disk.afterCrash(disks.random));
        }
        ends.stream().filter(end -> end.from.equals(id) || end.to.equals(id)).forEach(End::reset);
        nodes.remove(id).close();
    }

    @Override
    public void close() {
        List.copyOf(nodes.keySet()).forEach(this::kill);
    }

    /** One direction of a socket. */
    private final class End implements Channel {
        private final String from;
        private final String to;
        private LinkListener receiver;
        private volatile boolean broken;

        End(String from, String to) {
            this.from = from;
            this.to = to;
        }

        boolean isCut() {
            return cuts.contains(new HashSet<>(List.of(cluster(from), cluster(to))));
        }

        @Override
        public void send(byte[] frame, Sent sent) {
            assertThat(frame.length).isLessThanOrEqualTo(LinkListener.MAX_FRAME);
            later(() -> receiver.frame(frame));
            sent.sent();
        }

        @Override
        public void close(int code, String reason) {
            later(this::reset);
        }

        private void later(Runnable arrival) {
            time().schedule(
                            Duration.ofMillis(1),
                            () -> {
                                if (!broken) {
                                    arrival.run();
                                }
                            });
        }

        void reset() {
            broken = true;
            ends.remove(this);
            receiver.closed("reset");
        }
    }
}
