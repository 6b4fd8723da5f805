package io.mpreg.engine.schedule;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.schedule.ScheduleInfo;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** A node that is alone, on virtual time, with disks that survive a crash and a settable clock. */
final class ScheduleLab implements AutoCloseable {

    /** The due times that the consumer of the queue {@code jobs} has got. */
    final List<Instant> got = new ArrayList<>();

    private final VirtualTime time;
    private final NodeSettings settings;
    private final Random crashes = new Random(1);
    private HeapQueueDisk queues = new HeapQueueDisk();
    private HeapDisk registry = new HeapDisk(256 << 10);
    private long clockError;
    LocalNode node;
    MpregClient client;
    ScheduleClient schedules;

    /** Starts at a time, with keys and their values. */
    ScheduleLab(String start, String... keys) {
        settings =
                ConfigKeys.read(ConfigKeys.with(Map.of("mpreg.monitor.capacity", "2000"), keys))
                        .node();
        time = new VirtualTime(OffsetDateTime.parse(start).toInstant().toEpochMilli());
        start();
    }

    void start() {
        Clock clock =
                new Clock() {
                    @Override
                    public long nanos() {
                        return time.nanos();
                    }

                    @Override
                    public long millis() {
                        return time.millis() + clockError;
                    }
                };
        node =
                LocalNode.start(
                        settings,
                        new Platform(
                                clock,
                                time,
                                task -> time.schedule(Duration.ZERO, task),
                                Thread::new),
                        new NodeStores(queues.open(), Optional.empty(), Optional.of(registry)));
        client = node.client("test", Codecs.plain());
        schedules = client.schedules();
    }

    void consume() {
        client.queues()
                .<Object>consume(
                        ConsumerSpec.of("jobs").autoAck(true),
                        Object.class,
                        delivery -> got.add(due(delivery.headers())));
    }

    static QueueSpec.Builder queue(String name, boolean stream) {
        return stream
                ? QueueSpec.builder(name).retainTime(Duration.ofDays(1))
                : QueueSpec.builder(name);
    }

    static Instant due(Headers headers) {
        return Instant.parse(headers.get(ScheduleClient.DUE).orElseThrow());
    }

    List<Instant> waiting(String queue) {
        return client.queues().browse(queue, 100_000).stream()
                .map(one -> due(one.headers()))
                .toList();
    }

    void pass(Duration duration) {
        time.advance(duration);
    }

    void seconds(long count) {
        pass(Duration.ofSeconds(count));
    }

    void setClock(Duration by) {
        clockError += by.toMillis();
    }

    /** Crashes the node, and starts it again after an outage. */
    void crashFor(Duration outage) {
        queues = queues.copy();
        registry = registry.afterCrash(crashes);
        node.close();
        pass(Duration.ZERO);
        setClock(outage);
        start();
    }

    ScheduleInfo info(String schedule) {
        return schedules.find(schedule).orElseThrow();
    }

    long metric(Metric metric) {
        return (long) node.metrics().read().sum(metric);
    }

    @Override
    public void close() {
        node.close();
    }
}
