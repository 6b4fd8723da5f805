package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.node.SimulatedFederation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A ring of four clusters whose links fail at random, and whose target loses its gateway. */
@Tag("slow")
class ReliableDeliverySimulationTest {

    private static final List<String> RING = List.of("a", "b", "c", "d");

    @Test
    void guaranteedMessagesArriveOnceAndInOrderOnChangingRoutes() {
        SeedRun.all(
                "federation deliveries",
                4,
                (seed, report) -> {
                    try (SimulatedFederation world = new SimulatedFederation(seed)) {
                        run(
                                world,
                                new Random(seed),
                                HopStrategy.values()[(int) (seed % HopStrategy.values().length)],
                                report);
                    }
                });
    }

    private static void run(
            SimulatedFederation world, Random random, HopStrategy strategy, SeedRun report) {
        MpregClient a =
                world.start(
                        "a",
                        SimulatedFederation.linked(
                                "b d", FederationFixture.QUAKES.strategy(strategy)));
        List.of("b", "d")
                .forEach(node -> world.start(node, SimulatedFederation.linked("a c-1 c-2")));
        List.of("c-1", "c-2").forEach(node -> world.start(node, SimulatedFederation.linked("b d")));
        Map<String, List<Integer>> got = Map.of("b", new ArrayList<>(), "c-2", new ArrayList<>());
        new TreeMap<>(got)
                .forEach(
                        (node, numbers) ->
                                world.client(node)
                                        .topics()
                                        .subscribe(
                                                "quakes.#",
                                                Integer.class,
                                                message -> numbers.add(message.body())));
        world.advance(2_000);

        int crash = random.nextInt(300);
        for (int i = 0; i < 300; i++) {
            a.topics().publish(FederationFixture.sure(i));
            world.advance(random.nextInt(3));
            int link = random.nextInt(RING.size());
            switch (random.nextInt(50)) {
                case 0 -> world.cut(RING.get(link), RING.get((link + 1) % RING.size()));
                case 1 -> world.silence(RING.get(link), RING.get((link + 1) % RING.size()));
                case 2, 3 -> {
                    world.heal();
                    world.advance(random.nextInt(6_000));
                }
                default -> {}
            }
            if (i == crash) {
                world.kill("c-1");
            }
        }
        world.heal();
        world.until(
                () ->
                        world.port("a").status().queued().values().stream()
                                .allMatch(depth -> depth == 0));

        got.values().forEach(numbers -> assertThat(numbers).isEqualTo(FederationFixture.upTo(300)));
        report.count("connects", world.link("a", "b").connects());
    }
}
