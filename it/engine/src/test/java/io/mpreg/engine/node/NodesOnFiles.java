package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.admin.Administration;
import io.mpreg.engine.admin.spi.RestRequest;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.cluster.SimulatedGroup;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.registry.spi.RegistryStatus;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Worker;
import io.mpreg.engine.witness.SimulatedDatabase;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Federated nodes of the cluster {@code lab} with real journals, on a simulated network. Virtual
 * time passes only while the threads of the journals and of a blocking call are idle. So a slow
 * disk causes no timeout, and waiting for a timer costs no real time.
 */
public final class NodesOnFiles implements AutoCloseable {

    private static final Caller ADMIN =
            new Caller("rest", "ada", Set.of("mpreg-admin"), Caller.Origin.REMOTE);

    /* The state of a thread says "waiting" also after a wake-up, until the thread gets a core. */
    private static final Field WORKER_WAITS = workerWaits();

    private final SimulatedNetwork network = new SimulatedNetwork(1);
    private final Map<String, LocalNode> nodes = new LinkedHashMap<>();
    private final Map<String, Administration> administrations = new HashMap<>();
    private final Map<String, String> keys = new HashMap<>();
    private final Map<String, Duration> clockLags = new HashMap<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final Path data;
    private final Duration clockOffset;
    private Optional<SimulatedDatabase> witness = Optional.empty();

    public NodesOnFiles(Path data, Instant now) {
        this.data = data;
        this.clockOffset = Duration.ofMillis(now.toEpochMilli() - network.time().millis());
        network.seeds("a", "b", "c");
    }

    /** Unpacks the data folders of some nodes from an archive. */
    void unpack(String archive, List<String> ids) throws IOException {
        Archives.unpack(archive, ids, data);
    }

    /** Sets a configuration key for the nodes that start afterwards. */
    public void set(String key, String value) {
        keys.put(key, value);
    }

    /** Makes the clock of a node that starts afterwards lag behind the others. */
    public void lag(String id, Duration lag) {
        clockLags.put(id, lag);
    }

    /** Makes the nodes a and b that start afterwards a pair, and returns their witness. */
    public SimulatedDatabase witness() {
        SimulatedDatabase database = new SimulatedDatabase(1, network.time());
        witness = Optional.of(database);
        set("mpreg.cluster.witness", "jdbc/lab");
        network.seeds("a", "b");
        return database;
    }

    public SimulatedNetwork network() {
        return network;
    }

    void start(String id) {
        start(new NodeIdentity(id, "lab"), id, true);
    }

    public void start(NodeIdentity identity, String folder, boolean clustered) {
        Duration lag = clockLags.getOrDefault(identity.node(), Duration.ZERO);
        SimulatedGroup group = network.group(identity.node()).clockOffset(clockOffset.minus(lag));
        set("mpreg.node.id", identity.node());
        set("mpreg.node.cluster", identity.cluster());
        set("mpreg.node.data-dir", data.resolve(folder).toString());
        set("mpreg.journal.segment-size", "64KiB");
        NodeSettings settings =
                NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key)), keys.keySet())
                        .node()
                        .federated(SimulatedFederation.linked(""));
        Platform simulated = group.platform();
        Platform platform =
                new Platform(
                        simulated.clock(), simulated.timers(), simulated.workers(), this::thread);
        LocalNode node =
                new LocalNode(
                        settings,
                        platform,
                        Optional.empty(),
                        clustered ? Optional.of(group) : Optional.empty(),
                        witness.map(
                                database -> database.table(identity.node(), platform.timers())));
        nodes.put(identity.node(), node);
        // A restore blocks its worker, which therefore cannot be the thread that advances the time.
        Platform threaded =
                new Platform(platform.clock(), platform.timers(), this::fork, this::thread);
        administrations.put(
                identity.node(), new Administration(node, settings, threaded, List.of()));
    }

    /** Starts nodes together, and waits until all nodes are current. */
    public void startAll(List<String> ids) {
        ids.forEach(this::start);
        awaitCurrent();
    }

    void awaitCurrent() {
        eventually(
                () ->
                        assertThat(nodes.keySet())
                                .allSatisfy(
                                        id -> {
                                            assertThat(registry(id).obstacle()).isEmpty();
                                            assertThat(registry(id).voters())
                                                    .hasSameSizeAs(nodes.keySet());
                                        }));
    }

    public RegistryStatus registry(String id) {
        return nodes.get(id).registry().orElseThrow().status();
    }

    public LocalNode node(String id) {
        return nodes.get(id);
    }

    public MpregClient client(String id) {
        return nodes.get(id).client("test", Codecs.plain());
    }

    /** Sends a REST request as the administrator {@code ada}, and returns the response's body. */
    public byte[] rest(String id, String method, String path, byte[] body) {
        RestRequest request =
                new RestRequest(method, path, "", Map.of(), new ByteArrayInputStream(body));
        return call(() -> content(administrations.get(id).answer(ADMIN, request)));
    }

    private static byte[] content(RestResponse response) {
        assertThat(response.status()).as(() -> response.body().text()).isLessThan(300);
        if (response.stream().isEmpty()) {
            return response.body().bytes();
        }
        ByteArrayOutputStream download = new ByteArrayOutputStream();
        try {
            response.stream().get().writeTo(download);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return download.toByteArray();
    }

    /** Lets time pass, and returns when the journals are idle. */
    public void idle(Duration time) {
        long end = network.time().nanos() + time.toNanos();
        awaitIdleThreads();
        while (network.time().runNext(end)) {
            network.advance(Duration.ofMillis(1));
            awaitIdleThreads();
        }
    }

    public void eventually(Runnable assertion) {
        for (int left = 300; ; left--) {
            try {
                assertion.run();
                return;
            } catch (AssertionError e) {
                if (left == 0) {
                    throw e;
                }
            }
            idle(Duration.ofMillis(100));
        }
    }

    /** Runs a blocking call on another thread, and advances the time meanwhile. */
    public <T> T call(Supplier<T> blocking) {
        CompletableFuture<T> result = CompletableFuture.supplyAsync(blocking, this::fork);
        for (int millis = 0; millis < 60_000 && !result.isDone(); millis++) {
            idle(Duration.ofMillis(1));
        }
        assertThat(result).isDone();
        return result.join();
    }

    /** Like {@link #call}, for an action without a result. */
    public void run(Runnable blocking) {
        call(
                () -> {
                    blocking.run();
                    return true;
                });
    }

    private void fork(Runnable task) {
        thread(task).start();
    }

    private Thread thread(Runnable task) {
        threads.removeIf(old -> old.getState() == Thread.State.TERMINATED);
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        threads.add(thread);
        return thread;
    }

    private void awaitIdleThreads() {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!threads.stream().allMatch(NodesOnFiles::isIdle)) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("a journal or a call has been busy for a minute");
            }
            LockSupport.parkNanos(200_000);
        }
    }

    private static boolean isIdle(Thread thread) {
        Object blocker = LockSupport.getBlocker(thread);
        // A thread that waits for a CompletableFuture has such a blocker.
        if (blocker instanceof ForkJoinPool.ManagedBlocker future) {
            return !future.isReleasable();
        }
        try {
            return blocker instanceof Worker ? WORKER_WAITS.getBoolean(blocker) : !thread.isAlive();
        } catch (IllegalAccessException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    private static Field workerWaits() {
        try {
            Field field = Worker.class.getDeclaredField("waiting");
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    /** Returns the texts that wait in a queue. */
    public List<String> waiting(String id, String queue) {
        return call(() -> client(id).queues().browse(queue, 100)).stream()
                .map(message -> message.payload().text().replace("\"", ""))
                .toList();
    }

    /** Ends a node without a word to the others. */
    public void kill(String id) {
        network.kill(id);
        administrations.remove(id).close();
        nodes.remove(id).close();
    }

    @Override
    public void close() {
        List.copyOf(nodes.keySet()).forEach(this::kill);
    }
}
