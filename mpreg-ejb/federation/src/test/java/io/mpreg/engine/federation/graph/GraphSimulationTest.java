package io.mpreg.engine.federation.graph;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.cluster.SeedRun;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Routes agree with the real links after any series of cuts, restarts and delays. */
@Tag("slow")
class GraphSimulationTest {

    @Test
    void routesConvergeOnTheRealLinks() {
        SeedRun.all(
                "federation routes",
                (seed, report) -> {
                    Random random = new Random(seed * 7_919);
                    LinkedGraphs net = new LinkedGraphs();
                    net.settings = net.settings.withMaxHops(2 + random.nextInt(9));
                    List<List<String>> links =
                            Topology.values()[random.nextInt(3)].links(
                                    2 + random.nextInt(9), random);
                    links.forEach(
                            link -> net.connect(link.get(0), link.get(1), 1 + random.nextInt(80)));
                    for (int step = 0; step < 25; step++) {
                        disturb(net, links.get(random.nextInt(links.size())), random);
                        net.round(random::nextBoolean);
                        net.time.advance(Duration.ofMillis(random.nextInt(400)));
                    }
                    report.max("rounds to converge", net.advance(4));
                    net.graphs
                            .keySet()
                            .forEach(
                                    cluster ->
                                            assertThat(net.at(cluster).reachable())
                                                    .as(cluster)
                                                    .isEqualTo(distances(net, cluster).keySet()));
                    net.advance(40);
                    checkPaths(net, "c0");
                    report.count("updates", net.updates);
                });
    }

    private static void disturb(LinkedGraphs net, List<String> link, Random random) {
        String one = link.get(0);
        List<String> neighbours = net.neighbours(one);
        if (!neighbours.contains(link.get(1))) {
            net.connect(one, link.get(1), 1 + random.nextInt(80));
        } else if (random.nextInt(3) == 0) {
            net.cut(one, link.get(1));
        } else if (random.nextInt(6) == 0) {
            neighbours.forEach(other -> net.cut(one, other));
            net.graphs.remove(one);
            neighbours.forEach(other -> net.connect(one, other, 5));
        }
    }

    private static void checkPaths(LinkedGraphs net, String from) {
        distances(net, from)
                .forEach(
                        (to, hops) -> {
                            assertThat(net.at(from).paths(to, HopStrategy.SHORTEST_PATH).get(0))
                                    .hasSize(hops);
                            for (HopStrategy strategy : HopStrategy.values()) {
                                List<String> passed = new ArrayList<>(List.of(from, to));
                                for (List<String> path : net.at(from).paths(to, strategy)) {
                                    assertThat(path)
                                            .endsWith(to)
                                            .hasSizeLessThanOrEqualTo(net.settings.maxHops());
                                    for (int i = 0; i < path.size(); i++) {
                                        assertThat(net.neighbours(i == 0 ? from : path.get(i - 1)))
                                                .contains(path.get(i));
                                    }
                                    passed.addAll(path.subList(0, path.size() - 1));
                                }
                                assertThat(passed).doesNotHaveDuplicates();
                            }
                        });
    }

    private static Map<String, Integer> distances(LinkedGraphs net, String from) {
        Map<String, Integer> found = new TreeMap<>(Map.of(from, 0));
        ArrayDeque<String> open = new ArrayDeque<>(List.of(from));
        while (!open.isEmpty()) {
            String near = open.remove();
            for (String far : net.neighbours(near)) {
                if (found.putIfAbsent(far, found.get(near) + 1) == null) {
                    open.add(far);
                }
            }
        }
        found.values().removeIf(hops -> hops == 0 || hops > net.settings.maxHops());
        return found;
    }
}
