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
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.node.NodeDisks;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Steps on queues and their owners, on the nodes a, b and c. The clock of b is an hour ahead. */
public class OwnerSteps extends SimulatedNodes {
    public static final List<String> IDS = List.of("a", "b", "c");
    private static final Map<String, String> KEYS =
            Map.of("mpreg.node.cluster", "lab", "mpreg.monitor.capacity", "2000");

    public OwnerSteps(long seed, String... keys) {
        super(
                seed,
                ConfigKeys.with(KEYS, keys),
                new NodeDisks(NodeDisks.Queues.HEAP, 1 << 20, seed));
        clockOffset("b", Duration.ofHours(1));
        start("a", "b", "c");
    }

    final HeapQueueDisk disk(String id) {
        return disks().queues.get(id);
    }

    /** Gives a node that does not run another disk for its queues. */
    final void disk(String id, HeapQueueDisk disk) {
        disks().queues.put(id, disk);
    }

    /** Starts a node again, and waits until the others know. */
    public void rejoin(String id) {
        launch(id);
        pass(500);
    }

    /** Kills a node, and waits until the others know. */
    public void lose(String id) {
        kill(id);
        pass(2_000);
    }

    /** Ends a node for the others and for its disk. It runs on, so that its stop can return. */
    void crash(String id) {
        network().isolate(id);
        disks().queues.put(id, disk(id).copy());
    }

    /** Creates a cluster whose nodes make provisional definitions while they are cut off. */
    public static OwnerSteps serving() {
        return new OwnerSteps(1, "mpreg.cluster.without-majority", "serve");
    }

    public QueueClient at(String id) {
        return application(id).queues();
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
                .map(this::await)
                .toList();
    }

    public RoutedReceipt route(String id, String topic, SendStrategy strategy) {
        return await(at(id).sendViaAsync(topic, QueueMessage.of(0), strategy));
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
        return IDS.stream().filter(id -> node(id).queues().gauges().containsKey(queue)).toList();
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
}
