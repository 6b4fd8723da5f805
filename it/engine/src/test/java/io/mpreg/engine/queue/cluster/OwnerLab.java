package io.mpreg.engine.queue.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RoutedReceipt;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.concurrent.Futures;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.cluster.SimulatedGroup;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.system.NodeStores;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/**
 * The nodes a, b and c on virtual time, with disks that survive a restart. The clock of b is an
 * hour ahead.
 */
public class OwnerLab implements AutoCloseable {
    public static final List<String> IDS = List.of("a", "b", "c");
    public final SimulatedNodes nodes;
    private final Map<String, HeapQueueDisk> disks = new HashMap<>();
    private final Map<String, HeapDisk> replicas = new HashMap<>();
    private final Map<String, QueueClient> clients = new HashMap<>();

    public OwnerLab(long seed, String... keys) {
        Map<String, String> values = new HashMap<>(Map.of("mpreg.monitor.capacity", "2000"));
        for (int i = 0; i < keys.length; i += 2) {
            values.put(keys[i], keys[i + 1]);
        }
        NodeSettings read =
                NodeConfiguration.read(key -> Optional.ofNullable(values.get(key)), values.keySet())
                        .node();
        nodes =
                new SimulatedNodes(
                        seed,
                        Path.of("unused"),
                        s ->
                                RecordCopy.of(s)
                                        .with("gate", read.gate())
                                        .with(
                                                "memory",
                                                values.containsKey("mpreg.node.memory")
                                                        ? read.memory()
                                                        : s.memory())
                                        .with("queue", read.queue())
                                        .with("monitor", read.monitor())
                                        .with("cluster", read.cluster())
                                        .build());
        IDS.forEach(this::launch);
        pass(100);
        nodes.settle();
    }

    final HeapQueueDisk disk(String id) {
        return disks.computeIfAbsent(id, key -> new HeapQueueDisk());
    }

    /** Gives a node that does not run another disk for its queues. */
    final void disk(String id, HeapQueueDisk disk) {
        disks.put(id, disk);
    }

    /** Starts a node without letting time pass. */
    public final void launch(String id) {
        SimulatedGroup group =
                nodes.network().group(id).clockOffset(Duration.ofHours(id.equals("b") ? 1 : 0));
        nodes.on(
                        new NodeStores(
                                disk(id).open(group.platform().timers()),
                                Optional.of(
                                        replicas.computeIfAbsent(
                                                id, key -> new HeapDisk(1 << 20)))))
                .start(group);
        clients.put(id, nodes.client(id).queues());
    }

    public void start(String id) {
        launch(id);
        pass(500);
    }

    /** Kills a node, and waits until the others know. */
    public void kill(String id) {
        nodes.kill(id);
        pass(2_000);
    }

    /** Ends a node for the others and for its disk. It runs on, so that its stop can return. */
    void crash(String id) {
        nodes.network().isolate(id);
        disks.put(id, disk(id).copy());
    }

    /** Gives a node that does not run an empty disk. */
    public void wipe(String id) {
        disks.remove(id);
        replicas.remove(id);
        nodes.registryDisk(id, new HeapDisk(256 << 10));
    }

    /** Creates a lab whose nodes make provisional definitions while they are cut off. */
    public static OwnerLab serving() {
        return new OwnerLab(1, "mpreg.cluster.without-majority", "serve");
    }

    public void isolate(String id) {
        nodes.network().isolate(id);
        pass(6_000);
    }

    public void heal() {
        nodes.network().heal();
        pass(6_000);
    }

    public final void pass(long millis) {
        nodes.advance(Duration.ofMillis(millis));
    }

    public QueueClient at(String id) {
        return clients.get(id);
    }

    public void create(String id, String queue, String... patterns) {
        at(id).create(QueueSpec.named(queue));
        if (patterns.length > 0) {
            at(id).bind(QueueBinding.of(queue, patterns));
        }
    }

    /** Sends a range of numbers at once, and waits for the receipts. */
    public List<SendReceipt> send(String id, String queue, int from, int to) {
        return numbers(from, to).stream()
                .map(n -> at(id).sendAsync(queue, QueueMessage.of(n)))
                .toList()
                .stream()
                .map(nodes::await)
                .toList();
    }

    public RoutedReceipt route(String id, String topic, SendStrategy strategy) {
        return nodes.await(at(id).sendViaAsync(topic, QueueMessage.of(0), strategy));
    }

    /** Starts a consumer that acknowledges, and returns its growing list of bodies. */
    public List<Integer> consume(String id, ConsumerSpec spec) {
        List<Integer> got = new ArrayList<>();
        at(id).<Integer>consume(
                        spec.autoAck(true), Integer.class, delivery -> got.add(delivery.body()));
        pass(100);
        return got;
    }

    public List<Integer> waiting(String id, String queue) {
        return at(id).browse(queue, Integer.MAX_VALUE).stream()
                .map(
                        one ->
                                Integer.valueOf(
                                        new String(one.payload().bytes(), StandardCharsets.UTF_8)))
                .toList();
    }

    public String owner(String id, String queue) {
        return at(id).info(queue).orElseThrow().leader().orElseThrow();
    }

    public List<String> holders(String queue) {
        return IDS.stream()
                .filter(id -> nodes.node(id).queues().gauges().containsKey(queue))
                .toList();
    }

    public static List<Integer> numbers(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    public static MpregException fails(ErrorCode code, ThrowingCallable call) {
        Throwable thrown = catchThrowable(call);
        assertThat(thrown).isNotNull();
        assertThat(Futures.unwrap(thrown))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).as(e.getMessage()).isEqualTo(code));
        return (MpregException) Futures.unwrap(thrown);
    }

    @Override
    public void close() {
        nodes.close();
    }
}
