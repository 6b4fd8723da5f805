package io.mpreg.engine.queue.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.node.NodeDeparture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A queue or stream with a backlog, a sender and two groups changes its replicas and is drained,
 * while a node is killed at a random point.
 */
@Tag("slow")
class ReplicaChangeSimulationTest {

    private static final int SEEDS = 6;
    private static final List<String> IDS = List.of("a", "b", "c", "d", "e");

    @Test
    void noMessageIsLostDoubledOrOvertaken() {
        SeedRun.all(
                "changes of replicas",
                SEEDS,
                (seed, report) -> {
                    try (Run run = new Run(seed)) {
                        for (int replicas : seed % 3 == 0 ? List.of(3, 5, 1) : List.of(3, 1)) {
                            run.change(replicas, report);
                        }
                        run.drain(report);
                        run.finish();
                        report.count("confirmed", run.confirmed.size());
                    }
                });
    }

    private static final class Run implements AutoCloseable {
        final OwnerSteps lab;
        final SplittableRandom random;
        final Map<Integer, SendReceipt> confirmed = new TreeMap<>();
        private final List<String> ids;
        private final boolean stream;

        /** The node of the clients, which is never killed. */
        private final String client;

        private final List<Integer> early;
        private boolean sending;
        private int sent;

        Run(long seed) {
            lab = new OwnerSteps(seed);
            random = new SplittableRandom(seed);
            ids = IDS.subList(0, seed % 3 == 0 ? 5 : 3);
            ids.stream().skip(3).forEach(lab::rejoin);
            stream = seed % 2 == 0;
            client = ids.get(random.nextInt(ids.size()));
            QueueSpec.Builder spec = QueueSpec.builder("q");
            lab.at("a").create((stream ? spec.retainTime(Duration.ofDays(1)) : spec).build());
            lab.at(client)
                    .consume(ConsumerSpec.of("q").group("late"), Integer.class, delivery -> {})
                    .close();
            early = lab.consume(client, ConsumerSpec.of("q").group("early"));
            for (int i = 0; i < 50; i++) {
                send();
            }
            lab.pass(100);
        }

        private void send() {
            int n = sent++;
            var unused =
                    lab.at(client)
                            .sendAsync("q", QueueMessage.of(n))
                            .thenAccept(receipt -> confirmed.put(n, receipt));
        }

        private void after(long millis, Runnable task) {
            lab.network().time().schedule(Duration.ofMillis(millis), task);
        }

        private void tick(int left) {
            if (sending && left > 0) {
                send();
                after(1 + random.nextInt(8), () -> tick(left - 1));
            }
        }

        void change(int replicas, SeedRun report) {
            List<String> others = ids.stream().filter(id -> !id.equals(client)).toList();
            String owner = lab.owner(client, "q");
            String victim =
                    others.contains(owner) && random.nextBoolean()
                            ? owner
                            : others.get(random.nextInt(others.size()));
            boolean[] struck = {false};
            Runnable[] watch = new Runnable[1];
            watch[0] =
                    () -> {
                        if (lab.node(client).queues().ownership().replicaChange("q").isEmpty()) {
                            after(1, watch[0]);
                            return;
                        }
                        sending = true;
                        tick(40);
                        after(
                                random.nextInt(random.nextBoolean() ? 20 : 60),
                                () -> {
                                    report.count(
                                            lab.node(client)
                                                            .queues()
                                                            .ownership()
                                                            .replicaChange("q")
                                                            .isPresent()
                                                    ? "kills during a change"
                                                    : "kills after one",
                                            1);
                                    lab.kill(victim);
                                    struck[0] = true;
                                });
                    };
            after(1, watch[0]);
            lab.at(client).configure(QueueSpec.builder("q").replicas(replicas).build());
            lab.pass(200 + random.nextInt(3_000));
            assertThat(struck[0]).isTrue();
            sending = false;
            lab.rejoin(victim);
            for (int i = 0;
                    i < 120 && lab.node(client).queues().ownership().replicaChange("q").isPresent();
                    i++) {
                lab.pass(500);
            }
            lab.pass(5_000);
            assertThat(lab.node(client).queues().ownership().replicaChange("q")).isEmpty();
            assertThat(lab.at(client).info("q").orElseThrow().settings().replicas())
                    .isEqualTo(replicas);
        }

        void drain(SeedRun report) {
            String owner = lab.owner(client, "q");
            List<String> others = ids.stream().filter(id -> !id.equals(client)).toList();
            String victim = others.get(random.nextInt(others.size()));
            lab.node(owner).departure().drain();
            sending = true;
            tick(40);
            lab.pass(random.nextInt(30));
            boolean done = lab.node(owner).departure().remains().queues().isEmpty();
            report.count(done ? "kills after a drain" : "kills during a drain", 1);
            lab.kill(victim);
            lab.pass(200 + random.nextInt(3_000));
            lab.rejoin(victim);
            NodeDeparture departure = lab.node(owner).departure();
            departure.drain();
            for (int i = 0; i < 120 && !departure.remains().queues().isEmpty(); i++) {
                lab.pass(500);
            }
            assertThat(departure.remains().queues()).isEmpty();
        }

        void finish() {
            List<Integer> late = lab.consume(client, ConsumerSpec.of("q").group("late"));
            lab.pass(3_000);
            assertThat(late).doesNotHaveDuplicates().isSorted().containsAll(confirmed.keySet());
            assertThat(early).containsAll(late);
            assertThat(early.stream().filter(n -> n < 50)).as("acknowledged before").hasSize(50);
            if (stream) {
                confirmed.forEach(
                        (n, receipt) -> assertThat(receipt.offset()).hasValue(late.indexOf(n)));
            }
            assertThat(ids.stream().filter(id -> lab.node(id).queues().gauges().containsKey("q")))
                    .hasSize(1);
            assertThat(
                            ids.stream()
                                    .filter(
                                            id ->
                                                    lab.node(id)
                                                            .queues()
                                                            .ownership()
                                                            .unmoved()
                                                            .containsKey("q")))
                    .as("nodes that store it")
                    .hasSize(1);
        }

        @Override
        public void close() {
            lab.close();
        }
    }
}
