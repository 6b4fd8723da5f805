package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.node.SimulatedFederation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two clusters with replicas, each of which loses any one node with its disk, while their link
 * fails and one of two bound queues is full now and then.
 */
@Tag("slow")
class NodeLossSimulationTest {

    private static final int MESSAGES = 240;

    @Test
    void confirmedMessagesArriveOnceAndInTheOrderOfTheirNode() {
        SeedRun.all(
                "federation without a node",
                4,
                (seed, report) -> {
                    try (SimulatedFederation world = new SimulatedFederation(seed)) {
                        new Run(world, new Random(seed)).play(report);
                    }
                });
    }

    private static final class Run {
        private final SimulatedFederation world;
        private final Random random;
        private final Map<String, List<String>> running = new HashMap<>();
        private final Set<Integer> confirmed = new TreeSet<>();
        private final Map<Integer, Object> senders = new HashMap<>();

        Run(SimulatedFederation world, Random random) {
            this.world = world;
            this.random = random;
        }

        private void start(String node) {
            running.computeIfAbsent(node.substring(0, 1), cluster -> new ArrayList<>()).add(node);
            world.start(
                    node,
                    node.startsWith("a")
                            ? SimulatedFederation.linked("b-1 b-2 b-3", FederationFixture.QUAKES)
                            : SimulatedFederation.linked("a-1 a-2 a-3"));
        }

        void play(SeedRun report) {
            world.replicate("mpreg.federation.#");
            List.of("a-1", "a-2", "a-3", "b-1", "b-2", "b-3").forEach(this::start);
            world.advance(6_000);
            String lostAtSource = "a-" + (1 + random.nextInt(3));
            int lostAtTarget = random.nextInt(3);
            QueueClient b = world.client("b-" + (1 + (lostAtTarget + 1) % 3)).queues();
            b.create(QueueSpec.builder("well").replicas(3).build());
            b.create(
                    QueueSpec.builder("small")
                            .replicas(3)
                            .maxDepth(1 + random.nextInt(30))
                            .build());
            List.of("well", "small").forEach(queue -> b.bind(QueueBinding.of(queue, "quakes.#")));
            List<Integer> small = new ArrayList<>();
            Set<Integer> acknowledged = new TreeSet<>();
            b.consume(
                    "small",
                    Integer.class,
                    delivery -> {
                        // A new leader delivers again what is not acknowledged.
                        int number = delivery.body();
                        if (!small.contains(number) || acknowledged.contains(number)) {
                            small.add(number);
                        }
                        delivery.ack()
                                .thenAccept(
                                        done -> {
                                            if (done) {
                                                acknowledged.add(number);
                                            }
                                        });
                    });
            world.advance(2_000);

            Map<Integer, String> losses = new HashMap<>();
            losses.put(2 * random.nextInt(MESSAGES / 2), lostAtSource);
            losses.put(2 * random.nextInt(MESSAGES / 2) + 1, "b-" + (1 + lostAtTarget));
            for (int i = 0; i < MESSAGES; i++) {
                publish(i);
                disturb();
                if (losses.containsKey(i)) {
                    lose(losses.get(i));
                }
            }
            world.heal();
            world.advance(15_000);
            world.until(
                    () ->
                            running.get("a").stream()
                                    .allMatch(
                                            node ->
                                                    world.port(node).status().queued().get("b")
                                                            == 0));
            world.until(() -> small.containsAll(confirmed));
            world.advance(1_000);

            check(small);
            check(
                    b.browse("well", 2 * MESSAGES).stream()
                            .map(one -> Integer.valueOf(one.payload().text()))
                            .toList());
            report.count("confirmed", confirmed.size());
            report.count(
                    "holding", b.list().stream().filter(name -> name.contains(".held.")).count());
        }

        private void publish(int number) {
            List<String> nodes = running.get("a");
            String node = nodes.get(random.nextInt(nodes.size()));
            senders.put(number, world.node(node));
            world.client(node)
                    .topics()
                    .publishAsync(FederationFixture.sure(number))
                    .thenRun(() -> confirmed.add(number));
        }

        private void disturb() {
            world.advance(random.nextInt(3));
            switch (random.nextInt(80)) {
                case 0 -> world.cut("a", "b");
                case 1 -> world.silence("a", "b");
                case 2, 3, 4 -> {
                    world.heal();
                    world.advance(random.nextInt(4_000));
                }
                default -> {}
            }
        }

        private void lose(String node) {
            world.kill(node);
            running.get(node.substring(0, 1)).remove(node);
            if (random.nextBoolean()) {
                world.advance(random.nextInt(5_000));
                start(node);
            }
        }

        private void check(List<Integer> got) {
            assertThat(confirmed).hasSizeGreaterThan(MESSAGES / 2);
            assertThat(got).doesNotHaveDuplicates().containsAll(confirmed);
            for (Object sender : Set.copyOf(senders.values())) {
                assertThat(
                                got.stream()
                                        .filter(
                                                one ->
                                                        confirmed.contains(one)
                                                                && senders.get(one).equals(sender))
                                        .toList())
                        .isSorted();
            }
        }
    }
}
