package io.mpreg.engine.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.node.AuditedLoad;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Schedules that fire twice a second into queues, streams and a topic. Each due time must be one
 * message.
 */
public final class ScheduleLoad implements AuditedLoad {

    static final int EVERY = 500;
    private static final List<String> QUEUES = List.of("plain", "replicated", "bound");
    private static final List<String> STREAMS = List.of("stream", "replicated-stream");

    private final SimulatedNodes nodes;
    private final Map<String, Set<Instant>> seen = new HashMap<>();
    private final Map<String, Instant> first = new HashMap<>();
    private final List<String> acknowledged = new ArrayList<>();
    private final Map<MpregClient, List<Instant>> subscribers = new HashMap<>();

    /** Creates the schedules. Their targets have some replicas, or three if their names say so. */
    public ScheduleLoad(SimulatedNodes nodes, Supplier<String> creator, int replicas) {
        this.nodes = nodes;
        for (String name : Stream.concat(QUEUES.stream(), STREAMS.stream()).toList()) {
            MpregClient client = nodes.client(creator.get());
            client.queues()
                    .create(
                            ScheduleRulesTest.queue(name, STREAMS.contains(name))
                                    .replicas(name.startsWith("replicated") ? 3 : replicas)
                                    .dedupeWindow(Duration.ofMillis(1))
                                    .build());
            ScheduleSpec spec =
                    ScheduleSpec.of(name).every(Duration.ofMillis(EVERY)).missed(MissedPolicy.ALL);
            if (name.equals("bound")) {
                client.queues().bind(QueueBinding.of(name, "ticks"));
            }
            client.schedules().put(name.equals("bound") ? spec.topic("ticks") : spec.queue(name));
            first.put(name, client.schedules().find(name).orElseThrow().next().orElseThrow());
        }
    }

    @Override
    public void step(List<String> awake) {
        // The nodes' timers make the requests.
    }

    @Override
    public boolean hasServedSince(long nanos) {
        VirtualTime time = nodes.network().time();
        Instant since = time.instant().minusNanos(time.nanos() - nanos);
        return QUEUES.stream()
                .allMatch(
                        queue ->
                                seen.getOrDefault(queue, Set.of()).stream()
                                        .anyMatch(since::isBefore));
    }

    int acknowledgements() {
        return acknowledged.size();
    }

    /* A message that is delivered again after a fault is still acknowledged only once. */
    @Override
    public void attach(String id) {
        MpregClient client = nodes.application(id);
        if (subscribers.containsKey(client)) {
            return;
        }
        for (String queue : QUEUES) {
            client.queues()
                    .consume(
                            queue,
                            Object.class,
                            delivery -> {
                                Instant due = ScheduleRulesTest.due(delivery.headers());
                                seen.computeIfAbsent(queue, any -> new TreeSet<>()).add(due);
                                delivery.ack()
                                        .thenAccept(
                                                done -> {
                                                    if (done) {
                                                        acknowledged.add(queue + " " + due);
                                                    }
                                                });
                            });
        }
        List<Instant> heard = new ArrayList<>();
        subscribers.put(client, heard);
        client.topics()
                .subscribe(
                        "ticks",
                        Object.class,
                        one -> heard.add(ScheduleRulesTest.due(one.headers())));
    }

    @Override
    public void check(ObjLongConsumer<String> totals) {
        nodes.pass(10_000);
        Instant end = nodes.network().time().instant();
        nodes.pass(2_000);
        assertThat(acknowledged).doesNotHaveDuplicates();
        assertThat(subscribers.values())
                .allSatisfy(heard -> assertThat(heard).doesNotHaveDuplicates().isSorted());
        QUEUES.forEach(queue -> assertEveryTime(queue, List.copyOf(seen.get(queue)), end));
        STREAMS.forEach(stream -> assertEveryTime(stream, read(stream), end));
        totals.accept("due times", acknowledged.size());
    }

    private List<Instant> read(String stream) {
        QueueClient queues = nodes.application(nodes.running().iterator().next()).queues();
        List<Instant> dues = new ArrayList<>();
        for (int before = -1; before < dues.size(); ) {
            before = dues.size();
            queues.read(stream, StreamPosition.offset(before), 1_000)
                    .messages()
                    .forEach(one -> dues.add(ScheduleRulesTest.due(one.headers())));
        }
        return dues;
    }

    private void assertEveryTime(String name, List<Instant> dues, Instant end) {
        assertThat(dues)
                .as(name)
                .isEqualTo(
                        Stream.iterate(first.get(name), due -> due.plusMillis(EVERY))
                                .limit(dues.size())
                                .toList());
        assertThat(dues.get(dues.size() - 1)).as(name).isAfter(end);
    }
}
