package io.mpreg.engine.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.node.NodeDisks;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Schedules that fire twice a second on three nodes with different clocks, through random faults.
 */
@Tag("slow")
class ScheduleSimulationTest {

    private static final int SEEDS = 4;
    private static final int FAULTS = 6;
    private static final int EVERY = 500;
    private static final List<String> QUEUES = List.of("plain", "replicated", "bound");
    private static final List<String> STREAMS = List.of("stream", "replicated-stream");

    private enum Fault {
        RESTART,
        KILL,
        CUT,
        PAUSE,
        KILL_ALL
    }

    @Test
    void eachDueTimeIsOneMessage() {
        SeedRun.all(
                "schedules",
                SEEDS,
                (seed, report) -> {
                    try (Run run = new Run(seed)) {
                        for (int i = 0; i < FAULTS; i++) {
                            run.inject(Fault.values()[(int) ((seed + i) % Fault.values().length)]);
                        }
                        run.check();
                        report.count("faults", FAULTS);
                        report.count("messages", run.acknowledged.size());
                    }
                });
    }

    private static final class Run implements AutoCloseable {
        private final SimulatedNodes nodes;
        private final SplittableRandom random;
        private final Map<String, Set<Instant>> seen = new HashMap<>();
        private final Map<String, Instant> first = new HashMap<>();
        private final List<String> acknowledged = new ArrayList<>();
        private final List<List<Instant>> subscribers = new ArrayList<>();

        Run(long seed) {
            random = new SplittableRandom(seed);
            Map<String, String> keys =
                    Map.of(
                            "mpreg.node.cluster", "lab",
                            "mpreg.monitor.capacity", "2000",
                            "mpreg.pubsub.dedupe-window", "1ms");
            nodes =
                    new SimulatedNodes(
                            seed, keys, new NodeDisks(NodeDisks.Queues.HEAP, 1 << 20, seed));
            OwnerSteps.IDS.forEach(this::launch);
            nodes.pass(100);
            nodes.settle();
            for (String name : Stream.concat(QUEUES.stream(), STREAMS.stream()).toList()) {
                MpregClient client = nodes.client(anyNode());
                client.queues()
                        .create(
                                ScheduleRulesTest.queue(name, STREAMS.contains(name))
                                        .replicas(name.startsWith("replicated") ? 3 : 1)
                                        .dedupeWindow(Duration.ofMillis(1))
                                        .build());
                ScheduleSpec spec =
                        ScheduleSpec.of(name)
                                .every(Duration.ofMillis(EVERY))
                                .missed(MissedPolicy.ALL);
                if (name.equals("bound")) {
                    client.queues().bind(QueueBinding.of(name, "ticks"));
                }
                client.schedules()
                        .put(name.equals("bound") ? spec.topic("ticks") : spec.queue(name));
                first.put(name, client.schedules().find(name).orElseThrow().next().orElseThrow());
            }
            OwnerSteps.IDS.forEach(this::listen);
        }

        private String anyNode() {
            return OwnerSteps.IDS.get(random.nextInt(3));
        }

        private void launch(String id) {
            nodes.launch(id, Duration.ofMillis(random.nextInt(3_000)));
        }

        /* A message that is delivered again after a fault is still acknowledged only once. */
        private void listen(String id) {
            MpregClient client = nodes.client(id);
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
            subscribers.add(heard);
            client.topics()
                    .subscribe(
                            "ticks",
                            Object.class,
                            one -> heard.add(ScheduleRulesTest.due(one.headers())));
        }

        /** Strikes mostly the leader, just after a queue has finished a message. */
        void inject(Fault fault) {
            nodes.pass(1_000);
            String leader = nodes.node("a").registry().orElseThrow().status().leader().orElse("a");
            String victim = random.nextInt(4) > 0 ? leader : anyNode();
            int before = acknowledged.size();
            for (int i = 0; i < 2 * EVERY && acknowledged.size() == before; i++) {
                nodes.pass(1);
            }
            nodes.pass(random.nextInt(10));
            List<String> down =
                    fault == Fault.KILL_ALL
                            ? OwnerSteps.IDS
                            : fault == Fault.KILL || fault == Fault.RESTART
                                    ? List.of(victim)
                                    : List.of();
            switch (fault) {
                case RESTART -> nodes.stop(victim);
                case CUT -> nodes.network().isolate(victim);
                case PAUSE -> nodes.network().pause(victim);
                case KILL, KILL_ALL -> {
                    down.forEach(nodes.network()::kill);
                    down.forEach(nodes::kill);
                }
            }
            nodes.pass(500 + random.nextInt(9_000));
            nodes.network().heal();
            if (fault == Fault.PAUSE) {
                nodes.network().resume(victim);
            }
            down.forEach(this::launch);
            nodes.pass(SimulatedNetwork.DETECTION.toMillis());
            nodes.settle();
            down.forEach(this::listen);
        }

        void check() {
            nodes.pass(10_000);
            Instant end = nodes.network().time().instant();
            nodes.pass(2_000);
            assertThat(acknowledged).doesNotHaveDuplicates();
            assertThat(subscribers)
                    .allSatisfy(heard -> assertThat(heard).doesNotHaveDuplicates().isSorted());
            QUEUES.forEach(queue -> assertEveryTime(queue, List.copyOf(seen.get(queue)), end));
            for (String stream : STREAMS) {
                assertEveryTime(
                        stream,
                        nodes
                                .client("a")
                                .queues()
                                .read(stream, StreamPosition.FIRST, 1_000)
                                .messages()
                                .stream()
                                .map(one -> ScheduleRulesTest.due(one.headers()))
                                .toList(),
                        end);
            }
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

        @Override
        public void close() {
            nodes.close();
        }
    }
}
