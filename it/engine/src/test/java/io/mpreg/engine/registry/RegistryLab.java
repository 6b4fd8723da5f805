package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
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
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.cluster.SimulatedGroup;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.node.ClusterRepair;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import io.mpreg.engine.registry.spi.RegistryStatus;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Platform;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/**
 * Whole nodes with disks on virtual time, and the questions that tests of the registry ask them.
 */
public class RegistryLab implements AutoCloseable {
    public final SimulatedNodes nodes;
    public final Set<String> running = new TreeSet<>();
    final List<String> errors = new CopyOnWriteArrayList<>();
    private final Map<String, HeapQueueDisk> queues = new HashMap<>();
    private final Map<String, HeapDisk> replicas = new HashMap<>();
    private final Map<String, MpregClient> clients = new HashMap<>();
    private final Map<String, Platform> platforms = new HashMap<>();
    private final Random random;
    private final Logger log = Logger.getLogger("io.mpreg");
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Handler collector =
            new Handler() {
                @Override
                public void publish(LogRecord line) {
                    if (Boolean.getBoolean("verbose")) {
                        System.err.println(
                                nodes.network().time().nanos() / 1_000_000
                                        + " "
                                        + new SimpleFormatter().formatMessage(line));
                    }
                    if (line.getLevel().equals(java.util.logging.Level.SEVERE)) {
                        errors.add(new SimpleFormatter().format(line));
                    } else if (line.getLevel().equals(java.util.logging.Level.WARNING)) {
                        warnings.add(new SimpleFormatter().formatMessage(line));
                    }
                }

                @Override
                public void flush() {}

                @Override
                public void close() {}
            };

    public RegistryLab(long seed, String... keys) {
        Map<String, String> values =
                new HashMap<>(Map.of("mpreg.monitor.capacity", "100", "mpreg.node.id", "any"));
        for (int i = 0; i < keys.length; i += 2) {
            values.put(keys[i], keys[i + 1]);
        }
        NodeSettings read =
                NodeConfiguration.read(key -> Optional.ofNullable(values.get(key)), values.keySet())
                        .node();
        random = new Random(seed);
        nodes =
                new SimulatedNodes(
                        seed,
                        Path.of("unused"),
                        s ->
                                RecordCopy.of(s)
                                        .with("pubSub", read.pubSub())
                                        .with("queue", read.queue())
                                        .with("monitor", read.monitor())
                                        .with("cluster", read.cluster())
                                        .build());
        log.addHandler(collector);
        log.setUseParentHandlers(false);
    }

    /** Starts the nodes of a new cluster, which are also its seeds. */
    public RegistryLab form(String... ids) {
        nodes.network().seeds(ids);
        return start(ids);
    }

    /** Starts nodes, and waits for a while until all are current. */
    public RegistryLab start(String... ids) {
        Arrays.stream(ids).forEach(this::launch);
        pass(100);
        nodes.settle();
        return this;
    }

    /** Starts a node without letting time pass. */
    public void launch(String id) {
        SimulatedGroup group =
                nodes.network().group(id).clockOffset(Duration.ofHours(id.equals("b") ? 1 : 0));
        nodes.on(
                        new NodeStores(
                                queues.computeIfAbsent(id, key -> new HeapQueueDisk())
                                        .open(group.platform().timers()),
                                Optional.of(
                                        replicas.computeIfAbsent(
                                                id, key -> new HeapDisk(1 << 20)))))
                .start(group);
        platforms.put(id, group.platform());
        clients.put(id, nodes.client(id));
        running.add(id);
    }

    public void stop(String id) {
        running.remove(id);
        nodes.node(id).prepareToLeave();
        nodes.stop(id);
    }

    /** Cuts the power of nodes, without letting time pass. */
    public void kill(String... ids) {
        for (String id : ids) {
            running.remove(id);
            replicas.put(id, replicas.get(id).afterCrash(random));
            queues.put(id, queues.get(id).copy());
            nodes.kill(id);
        }
    }

    /** Gives a node that does not run an empty disk. */
    public void wipe(String id) {
        queues.remove(id);
        replicas.remove(id);
        nodes.registryDisk(id, new HeapDisk(256 << 10));
    }

    /** Returns a backup of a node's registry. */
    HeapDisk backUpRegistry(String id) {
        return nodes.registryDisk(id).afterCrash(random);
    }

    public void isolate(String id) {
        nodes.network().isolate(id);
        pass(6_000);
    }

    public void heal() {
        nodes.network().heal();
        pass(6_000);
    }

    public void pass(long millis) {
        nodes.advance(Duration.ofMillis(millis));
    }

    public MpregClient client(String id) {
        return clients.get(id);
    }

    public Platform platform(String id) {
        return platforms.get(id);
    }

    public QueueClient at(String id) {
        return client(id).queues();
    }

    RegistryStatus status(String id) {
        return nodes.node(id).registry().orElseThrow().status();
    }

    ClusterRepair repair(String id) {
        return nodes.node(id).repair().orElseThrow();
    }

    List<String> warnings() {
        return warnings;
    }

    /** Creates a queue that is bound to the topic of its name. */
    void create(String id, String queue) {
        assertThat(at(id).create(QueueSpec.named(queue))).isTrue();
        at(id).bind(QueueBinding.of(queue, queue));
    }

    /** Publishes with a guarantee, and returns the receipt. */
    public PublishReceipt publish(String id, String topic, int n) {
        return nodes.await(
                client(id)
                        .topics()
                        .publishAsync(
                                Publication.on(topic)
                                        .payload(n)
                                        .guarantee(Guarantee.AT_LEAST_ONCE)));
    }

    SendReceipt send(String id, String queue, QueueMessage message) {
        return nodes.await(at(id).sendAsync(queue, message));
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
                client(id)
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
        String name = "new" + random.nextInt(1_000_000);
        create(id, name);
        assertThat(publish(id, name, 1).queues()).containsExactly(name);
        assertThat(status(id).current()).isTrue();
        assertThat(status(id).provisional()).isZero();
    }

    /** Asserts that all running nodes are current in one registry. */
    void assertOneRegistry() {
        assertThat(running.stream().map(this::status))
                .allMatch(RegistryStatus::current)
                .allMatch(status -> status.provisional() == 0)
                .extracting(status -> status.id() + status.leader().orElseThrow())
                .containsOnly(
                        running.stream()
                                .map(this::status)
                                .map(status -> status.id() + status.leader().orElseThrow())
                                .findFirst()
                                .orElseThrow());
    }

    @Override
    public void close() {
        List<String> logged = errors.stream().limit(2).toList();
        nodes.close();
        log.removeHandler(collector);
        log.setUseParentHandlers(true);
        assertThat(logged).as("errors in the log").isEmpty();
    }
}
