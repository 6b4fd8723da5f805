package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.engine.cluster.SimulatedGroup;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.cluster.spi.VoteStatus;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.witness.SimulatedDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Whole nodes on a {@link SimulatedNetwork}. Their timers and workers run only while the test
 * advances the time.
 */
public class SimulatedNodes implements AutoCloseable {
    private static final String WITNESS = "mpreg.cluster.witness";

    private final SimulatedNetwork network;
    private final SimulatedDatabase database;
    private final Map<String, SimulatedDatabase> otherDatabases = new HashMap<>();
    private final Path data;

    private final Map<String, LocalNode> nodes = new LinkedHashMap<>();
    private final Map<String, HeapDisk> registries = new HashMap<>();
    private final Set<String> running = new TreeSet<>();
    private final Map<String, MpregClient> applications = new HashMap<>();
    private final Map<String, Platform> platforms = new HashMap<>();
    private final Map<String, Duration> clockOffsets = new HashMap<>();
    private final Random crashes;
    private NodeDisks disks;
    private UnaryOperator<NodeSettings> change;
    private BooleanSupplier hasWitness = () -> false;
    private Function<String, Optional<NodeStores>> stores = id -> Optional.empty();

    public SimulatedNodes(long seed, Path data) {
        this(seed, data, settings -> settings);
    }

    public SimulatedNodes(long seed, Path data, UnaryOperator<NodeSettings> change) {
        this.network = new SimulatedNetwork(seed);
        this.database = new SimulatedDatabase(seed, network.time());
        this.data = data;
        this.change = change;
        this.crashes = new Random(seed);
    }

    /** Creates a cluster from configuration keys, on disks that survive a restart. */
    public SimulatedNodes(long seed, Map<String, String> keys, NodeDisks disks) {
        this(seed, Path.of("unused"));
        hasWitness = () -> keys.containsKey(WITNESS);
        change = preset -> ConfigKeys.settings(withWitnessAsChosen(keys)).apply(preset);
        this.disks = disks;
        stores =
                id ->
                        Optional.of(
                                new NodeStores(
                                        disks.openQueues(id, platform(id)),
                                        Optional.of(disks.openReplicas(id))));
    }

    private Map<String, String> withWitnessAsChosen(Map<String, String> keys) {
        Map<String, String> all = new HashMap<>(keys);
        all.compute(WITNESS, (key, given) -> hasWitness.getAsBoolean() ? "jdbc/lab" : null);
        return all;
    }

    /**
     * Gives the nodes that start from now on the database, or none. Only nodes that are configured
     * by keys get {@code replicas=auto} with it.
     */
    public SimulatedNodes witness(boolean given) {
        hasWitness = () -> given;
        return this;
    }

    public SimulatedDatabase database() {
        return database;
    }

    /** Gives a node another database, from its next start on. */
    public void database(String id, SimulatedDatabase other) {
        otherDatabases.put(id, other);
    }

    /** Starts a and b with a witness, and waits until either could take over. */
    public SimulatedNodes formPair() {
        network.seeds("a", "b");
        return witness(true).start("a", "b").awaitPair();
    }

    /** Advances the time, by two minutes at most, until the pair is whole. */
    public SimulatedNodes awaitPair() {
        for (int millis = 0; millis < 120_000 && !isPairWhole(); millis += 100) {
            pass(100);
        }
        assertThat(isPairWhole())
                .as(() -> "a whole pair: " + running.stream().map(this::vote).toList())
                .isTrue();
        return this;
    }

    /** Returns whether two nodes run, and each knows that both could take over. */
    public boolean isPairWhole() {
        return running.size() == 2
                && running.stream()
                        .allMatch(
                                id ->
                                        vote(id).nodes().stream()
                                                        .filter(
                                                                one ->
                                                                        one.condition()
                                                                                == VoteStatus
                                                                                        .Condition
                                                                                        .READY)
                                                        .map(VoteStatus.Node::node)
                                                        .toList()
                                                        .containsAll(running)
                                                && node(id).registry()
                                                        .orElseThrow()
                                                        .status()
                                                        .current());
    }

    public VoteStatus vote(String id) {
        return node(id).cluster().orElseThrow().witness().status();
    }

    /**
     * Copies the disks of a node, and returns the action that puts them back while it does not run.
     */
    public Runnable copyFolder(String id) {
        HeapDisk registry = registryDisk(id).afterCrash(disks().random);
        HeapDisk replicas = disks.replicas.get(id).afterCrash(disks.random);
        Optional<HeapQueueDisk> queues =
                Optional.ofNullable(disks.queues.get(id)).map(HeapQueueDisk::copy);
        return () -> {
            registries.put(id, registry);
            disks.replicas.put(id, replicas);
            queues.ifPresent(copy -> disks.queues.put(id, copy));
        };
    }

    /** Gives the nodes that start from now on empty stores on the heap: no files and no threads. */
    public SimulatedNodes inMemory() {
        return inMemory(id -> new HeapDisk(1 << 20));
    }

    /** Works like {@link #inMemory()}, with a disk for the replicas of each node that starts. */
    public SimulatedNodes inMemory(Function<String, ReplicaDisk> replicas) {
        stores =
                id ->
                        Optional.of(
                                new NodeStores(new MemoryStore(), Optional.of(replicas.apply(id))));
        return this;
    }

    /** Gives the next node that starts these stores. */
    public SimulatedNodes on(NodeStores next) {
        stores = id -> Optional.of(next);
        return this;
    }

    public SimulatedNetwork network() {
        return network;
    }

    public NodeDisks disks() {
        return Objects.requireNonNull(disks, "these nodes were created without disks");
    }

    /** Sets the clock of a node ahead, from its next start on. */
    public void clockOffset(String id, Duration offset) {
        clockOffsets.put(id, offset);
    }

    /** Starts a node with its {@link #application}, without advancing the time. */
    public void launch(String id) {
        launch(id, clockOffsets.getOrDefault(id, Duration.ZERO));
    }

    public void launch(String id, Duration clockOffset) {
        start(network.group(id).clockOffset(clockOffset));
        applications.put(id, client(id));
    }

    /** Starts nodes and lets them find each other. */
    public SimulatedNodes start(String... ids) {
        for (String id : ids) {
            launch(id);
        }
        advance(Duration.ofMillis(100));
        return settle();
    }

    /**
     * Advances the time, by five seconds at most, until all nodes are current and the voters are
     * chosen.
     */
    public SimulatedNodes settle() {
        for (int millis = 0; millis < 5_000 && !isSettled(); millis += 10) {
            advance(Duration.ofMillis(10));
        }
        return this;
    }

    private boolean isSettled() {
        return nodes.values().stream()
                .map(node -> node.registry().orElseThrow().status())
                .allMatch(
                        status ->
                                status.current()
                                        && status.voters().size()
                                                >= (nodes.size() >= 5
                                                        ? 5
                                                        : Math.min(3, nodes.size())));
    }

    /**
     * Returns the disk of a node's registry, which survives its restarts unless its stores are on
     * files.
     */
    public HeapDisk registryDisk(String id) {
        return registries.computeIfAbsent(id, key -> new HeapDisk(256 << 10));
    }

    /** Gives a node that does not run another disk for its registry. */
    public void registryDisk(String id, HeapDisk disk) {
        registries.put(id, disk);
    }

    /** Starts a node without advancing the time. */
    public LocalNode start(SimulatedGroup group) {
        String id = group.self().node();
        platforms.put(id, group.platform());
        NodeSettings settings =
                NodeSettings.defaults(new NodeIdentity(id, "lab"), data.resolve(id));
        nodes.put(
                id,
                new LocalNode(
                        change.apply(settings),
                        group.platform(),
                        stores.apply(id)
                                .map(
                                        given ->
                                                new NodeStores(
                                                        given.queues(),
                                                        given.replicas(),
                                                        Optional.of(registryDisk(id)))),
                        Optional.of(group),
                        hasWitness.getAsBoolean()
                                ? Optional.of(
                                        otherDatabases
                                                .getOrDefault(id, database)
                                                .table(id, platform(id).timers()))
                                : Optional.empty()));
        running.add(id);
        return node(id);
    }

    public LocalNode node(String id) {
        return Objects.requireNonNull(nodes.get(id), id);
    }

    /** Returns a sorted view of the ids of the running nodes. */
    public Set<String> running() {
        return Collections.unmodifiableSet(running);
    }

    public Platform platform(String id) {
        return platforms.get(id);
    }

    /** Returns the in-process client of a node's latest launch. */
    public MpregClient application(String id) {
        return applications.get(id);
    }

    /** Returns a new in-process client of a node. */
    public MpregClient client(String id) {
        return node(id).client("test", Codecs.plain());
    }

    /** Returns a client that the node takes for an anonymous one over a connection. */
    public MpregClient remoteClient(String id) {
        return node(id).client(
                        new Caller("test", "", Set.of(), Caller.Origin.REMOTE),
                        Codecs.plain(),
                        Runnable::run);
    }

    public void advance(Duration time) {
        network.advance(time);
    }

    public void pass(long millis) {
        advance(Duration.ofMillis(millis));
    }

    /** Cuts a node off, and waits until all nodes know. */
    public void isolate(String id) {
        network.isolate(id);
        pass(6_000);
    }

    /** Ends all cuts, and waits until the nodes have found each other. */
    public void heal() {
        network.heal();
        pass(6_000);
    }

    /** Advances the time, by two minutes at most, until a stage completes. */
    public <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        for (int millis = 0; millis < 120_000 && !future.isDone(); millis++) {
            advance(Duration.ofMillis(1));
        }
        assertThat(future).isDone();
        return future.join();
    }

    /** Runs a blocking call on another thread, and advances the time while that thread waits. */
    public <T> T blocking(Supplier<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread =
                new Thread(
                        () -> {
                            var unused = result.completeAsync(call, Runnable::run);
                        });
        thread.setDaemon(true);
        thread.start();
        for (int millis = 0; millis < 120_000 && !result.isDone(); ) {
            LockSupport.parkNanos(200_000);
            if (thread.getState() != Thread.State.RUNNABLE) {
                advance(Duration.ofMillis(1));
                millis++;
            }
        }
        return await(result);
    }

    /** Stops a node in an orderly way. */
    public void stop(String id) {
        running.remove(id);
        nodes.remove(id).close();
    }

    /** Ends a node without a word to the others. */
    public void kill(String id) {
        network.kill(id);
        registries.computeIfPresent(id, (same, disk) -> disk.afterCrash(crashes));
        stop(id);
    }

    /** Stops a node after it has handed its work over. */
    public void leave(String id) {
        running.remove(id);
        node(id).prepareToLeave();
        stop(id);
    }

    /** Kills nodes, whose disks keep only a part of the writes that were not flushed. */
    public void cutPower(String... ids) {
        for (String id : ids) {
            running.remove(id);
            disks().cutPower(id);
            kill(id);
        }
    }

    /** Gives a node that does not run empty disks. */
    public void wipe(String id) {
        disks().wipe(id);
        registries.remove(id);
    }

    @Override
    public void close() {
        List.copyOf(nodes.keySet()).forEach(this::kill);
    }
}
