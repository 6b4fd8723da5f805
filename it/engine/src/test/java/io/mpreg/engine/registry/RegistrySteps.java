package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.node.ClusterRepair;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.node.LoggedProblems;
import io.mpreg.engine.node.NodeDisks;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.registry.spi.RegistryStatus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Steps and assertions on the registry. The clock of b is an hour ahead, and an error in the log
 * fails the test.
 */
public class RegistrySteps extends SimulatedNodes {
    private static final Map<String, String> KEYS =
            Map.of("mpreg.node.cluster", "lab", "mpreg.monitor.capacity", "100");

    final LoggedProblems log = new LoggedProblems(network().time(), "io.mpreg");

    /** The configuration of the nodes that start from now on. */
    final Map<String, String> keys;

    public RegistrySteps(long seed, String... keys) {
        this(seed, ConfigKeys.with(KEYS, keys));
    }

    private RegistrySteps(long seed, Map<String, String> keys) {
        super(seed, keys, new NodeDisks(NodeDisks.Queues.HEAP, 1 << 20, seed));
        this.keys = keys;
        clockOffset("b", Duration.ofHours(1));
    }

    /** Starts the nodes of a new cluster, which are also its seeds. */
    public RegistrySteps form(String... ids) {
        network().seeds(ids);
        start(ids);
        return this;
    }

    /** Sets a key for the nodes that start from now on. */
    public void configure(String key, String value) {
        keys.put(key, value);
    }

    /** Returns a backup of a node's registry. */
    HeapDisk backUpRegistry(String id) {
        return registryDisk(id).afterCrash(disks().random);
    }

    public QueueClient at(String id) {
        return application(id).queues();
    }

    RegistryStatus status(String id) {
        return node(id).registry().orElseThrow().status();
    }

    ClusterRepair repair(String id) {
        return node(id).repair().orElseThrow();
    }

    /** Creates a queue that is bound to the topic of its name. */
    void create(String id, String queue) {
        assertThat(at(id).create(QueueSpec.named(queue))).isTrue();
        at(id).bind(QueueBinding.of(queue, queue));
    }

    /** Publishes with a guarantee, and returns the receipt. */
    public PublishReceipt publish(String id, String topic, int n) {
        return await(
                application(id)
                        .topics()
                        .publishAsync(
                                Publication.on(topic)
                                        .payload(n)
                                        .guarantee(Guarantee.AT_LEAST_ONCE)));
    }

    SendReceipt send(String id, String queue, QueueMessage message) {
        return await(at(id).sendAsync(queue, message));
    }

    List<Integer> waiting(String id, String queue) {
        return at(id).browse(queue, Integer.MAX_VALUE).stream()
                .map(
                        one ->
                                Integer.valueOf(
                                        new String(one.payload().bytes(), StandardCharsets.UTF_8)))
                .toList();
    }

    /** Consumes what a group has. */
    List<Integer> drain(String id, String queue, String group) {
        List<Integer> got = new ArrayList<>();
        var consumer =
                at(id).<Integer>consume(
                                ConsumerSpec.of(queue).group(group).autoAck(true),
                                Integer.class,
                                delivery -> got.add(delivery.body()));
        for (int before = -1; before < got.size(); ) {
            before = got.size();
            pass(100);
        }
        consumer.close();
        return got;
    }

    /** Takes what a persistent name has, which begins with this call if it is new. */
    List<Integer> collect(String id, String name, String topic) {
        List<Integer> got = new ArrayList<>();
        Subscription subscription =
                application(id)
                        .topics()
                        .<Integer>subscribe(
                                SubscriptionSpec.of(topic).durable(name).persistent(true),
                                Integer.class,
                                message -> got.add(message.body()));
        pass(200);
        subscription.close();
        return got;
    }

    /** Asserts that a node can define a queue, and confirm a publication for it. */
    void assertCanDoEverything(String id) {
        String name = "new" + disks().random.nextInt(1_000_000);
        create(id, name);
        assertThat(publish(id, name, 1).queues()).containsExactly(name);
        assertThat(status(id).current()).isTrue();
        assertThat(status(id).provisional()).isZero();
    }

    /** Asserts that all running nodes are current in one registry. */
    void assertOneRegistry() {
        assertThat(running().stream().map(this::status))
                .allMatch(RegistryStatus::current)
                .allMatch(status -> status.provisional() == 0)
                .extracting(status -> status.id() + status.leader().orElseThrow())
                .containsOnly(
                        running().stream()
                                .map(this::status)
                                .map(status -> status.id() + status.leader().orElseThrow())
                                .findFirst()
                                .orElseThrow());
    }

    @Override
    public void close() {
        log.assertNoErrorBefore(super::close);
    }
}
