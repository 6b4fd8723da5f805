package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.engine.cluster.SimulatedGroup;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.registry.spi.RegistryStatus;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Federated nodes of the cluster {@code lab} with real journals, on a simulated network. While a
 * test waits, virtual time passes no faster than real time, so that the disks keep up.
 */
final class NodesOnFiles implements AutoCloseable {

    private final SimulatedNetwork network = new SimulatedNetwork(1);
    private final Map<String, LocalNode> nodes = new LinkedHashMap<>();
    private final Path data;
    private final Duration clockOffset;

    NodesOnFiles(Path data, Instant now) {
        this.data = data;
        this.clockOffset = Duration.ofMillis(now.toEpochMilli() - network.time().millis());
        network.seeds("a", "b", "c");
    }

    /** Unpacks the data folders of some nodes from an archive. */
    void unpack(String archive, List<String> ids) throws IOException {
        Archives.unpack(archive, ids, data);
    }

    void start(String id) {
        start(new NodeIdentity(id, "lab"), id, true);
    }

    void start(NodeIdentity identity, String folder, boolean clustered) {
        SimulatedGroup group = network.group(identity.node()).clockOffset(clockOffset);
        NodeSettings all = NodeSettings.defaults(identity, data.resolve(folder));
        NodeSettings settings =
                new NodeSettings(
                        all.identity(),
                        all.data(),
                        all.memory(),
                        all.gate(),
                        all.router(),
                        all.rpc(),
                        all.pubSub(),
                        all.queue(),
                        all.journal().sizes(64 << 10, 0),
                        all.cache(),
                        all.schedules(),
                        all.locks(),
                        all.monitor(),
                        all.session(),
                        all.cluster(),
                        Optional.of(SimulatedFederation.linked("")));
        nodes.put(
                identity.node(),
                new LocalNode(
                        settings,
                        group.platform(),
                        Optional.empty(),
                        clustered ? Optional.of(group) : Optional.empty()));
    }

    /** Starts nodes together, and waits until all nodes are current. */
    void startAll(List<String> ids) {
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

    RegistryStatus registry(String id) {
        return nodes.get(id).registry().orElseThrow().status();
    }

    LocalNode node(String id) {
        return nodes.get(id);
    }

    MpregClient client(String id) {
        return nodes.get(id).client("test", Codecs.plain());
    }

    /** Lets time pass in which the nodes have nothing to write. */
    void idle(Duration time) {
        network.advance(time);
    }

    void eventually(Runnable assertion) {
        for (int left = 3_000; ; left--) {
            try {
                assertion.run();
                return;
            } catch (AssertionError e) {
                if (left == 0) {
                    throw e;
                }
            }
            for (int i = 0; i < 10; i++) {
                tick();
            }
        }
    }

    /** Runs a blocking call on another thread, and advances the time meanwhile. */
    <T> T call(Supplier<T> blocking) {
        CompletableFuture<T> result =
                CompletableFuture.supplyAsync(
                        blocking,
                        task -> {
                            Thread thread = new Thread(task);
                            thread.setDaemon(true);
                            thread.start();
                        });
        for (int millis = 0; millis < 60_000 && !result.isDone(); millis++) {
            tick();
        }
        assertThat(result).isDone();
        return result.join();
    }

    private void tick() {
        LockSupport.parkNanos(1_000_000);
        network.advance(Duration.ofMillis(1));
    }

    /** Returns the texts that wait in a queue. */
    List<String> waiting(String id, String queue) {
        return call(() -> client(id).queues().browse(queue, 100)).stream()
                .map(message -> message.payload().text().replace("\"", ""))
                .toList();
    }

    /** Ends a node without a word to the others. */
    void kill(String id) {
        network.kill(id);
        nodes.remove(id).close();
    }

    @Override
    public void close() {
        List.copyOf(nodes.keySet()).forEach(this::kill);
    }
}
