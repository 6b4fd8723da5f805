package io.mpreg.test;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.journal.HeapFolder;
import io.mpreg.engine.system.OpenParts;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.witness.SimulatedDatabase;
import java.lang.annotation.Annotation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A cluster of whole nodes in one JVM, without files or sockets, on one virtual clock. Every node
 * runs its own instances of the application's beans.
 *
 * <pre>{@code
 * try (TestCluster cluster = TestCluster.start(Shipping.class)) {
 *     cluster.ownerOf("parcels").kill();
 *     cluster.advance(Duration.ofSeconds(10));
 *     cluster.client().queues().send("parcels", 17);
 * }
 * }</pre>
 *
 * <p>Two nodes with {@code mpreg.cluster.witness} share a simulated database, whatever data source
 * the key names.
 *
 * <p><b>Threads.</b> The thread that starts a cluster drives and closes it. Clients are
 * thread-safe.
 *
 * <p><b>Failure.</b> A failure of a handler fails the test in {@link #close}, as with a {@link
 * TestNode}.
 *
 * @since 0.3
 */
public final class TestCluster implements AutoCloseable {
    static final int DEFAULT_NODES = 3;
    private static final List<String> IDS = List.of("a", "b", "c", "d", "e", "f", "g");
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration LONGEST_JOIN = Duration.ofSeconds(30);

    private final VirtualPlatform platform = new VirtualPlatform();
    private final SimulatedNetwork network =
            new SimulatedNetwork(
                    0,
                    platform.time(),
                    new Scheduler(platform.platform().workers(), platform.platform(), () -> false));
    private final SimulatedDatabase database = new SimulatedDatabase(0, platform.time());
    private final OpenFailures failures = new OpenFailures();
    private final TestDatabases databases = new TestDatabases();
    private final List<ClusterNode> nodes = new CopyOnWriteArrayList<>();
    private final List<NodeProcess> processes = new ArrayList<>();
    private final MpregClient client = WatchedClient.following(this::firstClient);
    private final GivenKeys keys;

    private TestCluster(GivenKeys keys) {
        this.keys = keys;
        platform.skipWaitsOf(Thread.currentThread());
    }

    /** Starts three nodes with the default configuration; the beans are ready when this returns. */
    public static TestCluster start(Class<?>... beans) {
        return start(DEFAULT_NODES, Map.of(), beans);
    }

    /**
     * Starts a cluster; the beans are ready when this returns.
     *
     * @param nodes the number of nodes, from 1 to 7
     * @param configuration the keys of every node, as for {@link TestNode#start(Map, Class...)}
     * @throws io.mpreg.api.MpregConfigException naming each unknown key and each invalid value
     */
    public static TestCluster start(
            int nodes, Map<String, String> configuration, Class<?>... beans) {
        if (nodes < 1 || nodes > IDS.size()) {
            throw MpregRequestException.field(
                    "nodes", "it must be 1 to " + IDS.size() + ", was " + nodes);
        }
        TestCluster cluster = new TestCluster(new GivenKeys(configuration));
        try {
            cluster.form(IDS.subList(0, nodes), beans);
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.shutDown();
            throw e;
        }
    }

    private void form(List<String> ids, Class<?>[] beans) {
        network.seeds(ids.toArray(String[]::new));
        ids.forEach(id -> nodes.add(new ClusterNode(id, this, beans)));
        if (!awaitReady()) {
            throw new AssertionError(
                    "the cluster is not ready after "
                            + LONGEST_JOIN
                            + " of virtual time; see its log");
        }
        nodes.forEach(ClusterNode::deploy);
    }

    NodeProcess launch(String id, HeapFolder disk) {
        NodeProcess process =
                new NodeProcess(
                        platform,
                        network.group(id),
                        disk,
                        database,
                        keys.ofMember(id),
                        failures,
                        databases);
        processes.add(process);
        return process;
    }

    /**
     * Lets time pass until the running nodes are ready; returns false if they stay unready, as
     * without a majority.
     */
    boolean awaitReady() {
        int voters = running().size() >= 5 ? 5 : running().size() >= 3 ? 3 : 1;
        boolean pair = nodes.size() == 2 && running().size() == 2;
        Instant limit = now().plus(LONGEST_JOIN);
        return platform.advanceUntil(
                STEP,
                limit,
                () ->
                        processes.stream()
                                .filter(NodeProcess::isRunning)
                                .allMatch(
                                        process ->
                                                process.isReady(voters)
                                                        && (!pair || process.isWholePair())));
    }

    /** Prepares for the loss of a node. */
    void beginFault() {
        settle();
        failures.disrupt();
    }

    SimulatedNetwork network() {
        return network;
    }

    /** Returns all nodes in the order of their ids, also those that do not run. */
    public List<ClusterNode> nodes() {
        return List.copyOf(nodes);
    }

    /** Returns the nodes that run, in the order of their ids. */
    public List<ClusterNode> running() {
        return nodes.stream().filter(ClusterNode::isRunning).toList();
    }

    /** Returns the node with an id: {@code a}, {@code b}, {@code c} and so on. */
    public ClusterNode node(String id) {
        return nodes.stream()
                .filter(node -> node.id().equals(id))
                .findFirst()
                .orElseThrow(
                        () ->
                                MpregRequestException.field(
                                        "id",
                                        "it must be one of "
                                                + IDS.subList(0, nodes.size())
                                                + ", was '"
                                                + id
                                                + "'"));
    }

    /**
     * Returns a client that uses the first running node. The results of its {@code queues()},
     * {@code topics()} and so on stay with their node.
     */
    public MpregClient client() {
        return client;
    }

    private MpregClient firstClient() {
        return running().stream().findFirst().orElse(nodes.get(0)).client();
    }

    /** Lets the cluster settle, and returns the instances of a bean on the running nodes. */
    public <T> List<T> beans(Class<T> type, Annotation... qualifiers) {
        settle();
        return running().stream().map(node -> node.bean(type, qualifiers)).toList();
    }

    /**
     * Returns the node that owns a queue, or leads a replicated one.
     *
     * @throws io.mpreg.api.MpregException if the queue does not exist, or its owner is down
     */
    public ClusterNode ownerOf(String queue) {
        settle();
        return node(
                client.queues()
                        .info(queue)
                        .flatMap(QueueInfo::leader)
                        .orElseThrow(
                                () ->
                                        MpregRequestException.field(
                                                "queue",
                                                "'" + queue + "' has no owner; create it first")));
    }

    /**
     * Returns the node that holds a lock, such as that of {@code @MpregElected}. A killed node
     * holds its locks until their leases end.
     *
     * @throws io.mpreg.api.MpregException if the lock is free
     */
    public ClusterNode holderOf(String lock) {
        settle();
        return node(
                client.locks().list().stream()
                        .filter(held -> held.lock().equals(lock))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        MpregRequestException.field(
                                                "lock",
                                                "nobody holds '"
                                                        + lock
                                                        + "'; advance the time if an election is due"))
                        .node());
    }

    /**
     * Ends every {@linkplain ClusterNode#isolate isolation}. Virtual time passes until the nodes
     * have found each other.
     */
    public void heal() {
        network.heal();
        advance(SimulatedNetwork.DETECTION);
        awaitReady();
    }

    /**
     * Waits until the messages between the nodes have arrived, and every handler has returned or is
     * blocked. No virtual time passes.
     */
    public void settle() {
        platform.settle();
    }

    /**
     * Lets virtual time pass on all nodes. Timers fire in order, and the cluster settles after
     * each.
     */
    public void advance(Duration time) {
        platform.advance(time);
    }

    /**
     * Moves the clock at once, as if all machines had been suspended, and then fires the overdue
     * timers. Unlike {@link #advance}, it passes hours at no cost. Leases end, and the nodes may
     * have to find each other again, for which more virtual time passes.
     *
     * @since 0.5
     */
    public void skip(Duration time) {
        beginFault();
        platform.leap(time);
        awaitReady();
    }

    /** Returns the virtual time. The cluster began to form at the first instant of 2026. */
    public Instant now() {
        return platform.now();
    }

    /** Works like {@link TestNode#takeFailures}, for all nodes. */
    public List<HandlerFailure> takeFailures() {
        settle();
        return failures.take();
    }

    /**
     * Stops the beans, the nodes and their threads.
     *
     * @throws AssertionError if a handler has failed, and the test has not taken the failure
     */
    @Override
    public void close() {
        if (platform.isClosed()) {
            return;
        }
        try {
            platform.finishWork();
            if (keys.edition().has(EditionOption.TEST_FAILURES)) {
                failures.check();
            }
        } finally {
            shutDown();
        }
    }

    /* The beans of killed nodes end only now, so that the test sees none of their last steps. */
    private void shutDown() {
        platform.interruptWorkers();
        try (databases;
                platform;
                OpenParts parts = new OpenParts()) {
            processes.stream()
                    .filter(NodeProcess::isRunning)
                    .forEach(process -> parts.onClose(process::abort));
            parts.onClose(() -> nodes.forEach(node -> network.kill(node.id())));
            processes.forEach(process -> parts.onClose(process::undeploy));
        }
    }
}
