package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.federation.LinkStatus;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.federation.graph.Topology;
import io.mpreg.engine.route.RouterSettings;
import io.mpreg.engine.system.NodeSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whole nodes in rings, hubs and meshes: every cluster gets every message once and in order, also
 * across a cut. The build runs small federations, and {@code it/bench/simulate} up to 100 clusters.
 */
@Tag("slow")
class TopologySimulationTest extends FederationFixture {

    private static final int MESSAGES = 10;

    private final Map<String, List<Integer>> arrived = new TreeMap<>();
    private List<List<String>> links;
    private int published;

    static Stream<Arguments> federations() {
        List<Integer> sizes =
                Integer.getInteger("seeds") == null
                        ? List.of(2, 5)
                        : List.of(2, 3, 5, 10, 25, 50, 100);
        return Stream.of(Topology.values())
                .flatMap(shape -> sizes.stream().map(size -> Arguments.of(shape, size)));
    }

    @ParameterizedTest
    @MethodSource("federations")
    void everyClusterGetsEveryMessageOnceAndInOrder(Topology shape, int size) {
        links = shape.links(size, new Random(Long.getLong("seed", 1)));
        world.change(settings -> withMaxHops(settings, size));
        IntStream.range(0, size).forEach(number -> startCluster("c" + number));
        long converged =
                millisUntil(
                        () ->
                                arrived.keySet().stream()
                                        .allMatch(
                                                name ->
                                                        world.port(name).status().reachable().size()
                                                                == size - 1));
        world.advance(1_000);
        long setupBytes = total(LinkStatus::bytesSent);

        publish();
        long delivered = millisUntil(this::haveAllArrived);
        long crossings = total(LinkStatus::forwarded);
        assertThat(crossings)
                .as("a message enters each cluster over one link")
                .isEqualTo(MESSAGES * (size - 1L));

        publish();
        world.advance(1);
        world.cut("c0", "c1");
        publish();
        boolean hasDetour = shape != Topology.HUB && size > 2;
        if (!hasDetour) {
            world.advance(1_000);
            world.heal();
        }
        long recovered = millisUntil(this::haveAllArrived);
        world.heal();
        world.advance(2_000);

        assertThat(arrived)
                .allSatisfy(
                        (name, numbers) -> assertThat(numbers).as(name).isEqualTo(upTo(published)));
        System.out.printf(
                Locale.ROOT,
                "SIMULATION federation %-4s %3d clusters %3d links: routes after %4d ms and %6d bytes a link, delivery in %3d ms with %2d crossings a message, %4d ms %s; all once and in order%n",
                shape,
                size,
                links.size(),
                converged,
                setupBytes / links.size(),
                delivered,
                crossings / MESSAGES,
                recovered,
                hasDetour ? "around a cut" : "after a cut");
    }

    private void startCluster(String name) {
        String neighbours =
                links.stream()
                        .filter(link -> link.contains(name))
                        .map(link -> link.get(1 - link.indexOf(name)))
                        .collect(Collectors.joining(" "));
        List<Integer> numbers = new ArrayList<>();
        arrived.put(name, numbers);
        start(name, neighbours, QUAKES.enabled(name.equals("c1")))
                .topics()
                .subscribe("quakes.#", Integer.class, message -> numbers.add(message.body()));
    }

    private void publish() {
        for (int i = 0; i < MESSAGES; i++) {
            world.client("c1").topics().publish(sure(published++));
        }
    }

    private boolean haveAllArrived() {
        return arrived.values().stream().allMatch(numbers -> numbers.size() >= published);
    }

    private long millisUntil(BooleanSupplier condition) {
        long begun = world.time().millis();
        world.until(condition);
        return world.time().millis() - begun;
    }

    private long total(ToLongFunction<LinkStatus> count) {
        return arrived.keySet().stream()
                .flatMap(name -> world.port(name).status().links().stream())
                .mapToLong(count)
                .sum();
    }

    private static NodeSettings withMaxHops(NodeSettings node, int hops) {
        RouterSettings router = node.router();
        return RecordCopy.of(node)
                .with(
                        "router",
                        RecordCopy.of(router)
                                .with("topicRpc", true)
                                .with("queueTopics", true)
                                .with("maxHops", hops)
                                .build())
                .build();
    }
}
