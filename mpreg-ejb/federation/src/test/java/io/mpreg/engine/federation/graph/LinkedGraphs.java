package io.mpreg.engine.federation.graph;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** The graphs of several clusters on virtual time, with links that keep their order. */
final class LinkedGraphs {

    final VirtualTime time = new VirtualTime();
    final Map<String, ClusterGraph> graphs = new TreeMap<>();
    GraphSettings settings = GraphSettings.defaults();
    long updates;

    /** The updates under way, by sender and receiver. */
    private final Map<List<String>, ArrayDeque<byte[]>> wires = new LinkedHashMap<>();

    ClusterGraph at(String cluster) {
        return graphs.computeIfAbsent(cluster, name -> new ClusterGraph(name, settings, time));
    }

    /** Adds links such as {@code a-b} or, with a latency in milliseconds, {@code a-b:20}. */
    void link(String links) {
        for (String link : links.split(" ", -1)) {
            String[] parts = link.split("[-:]", -1);
            connect(parts[0], parts[1], parts.length > 2 ? Integer.parseInt(parts[2]) : 1);
        }
        advance(1);
    }

    void connect(String one, String other, int millis) {
        for (List<String> way : List.of(List.of(one, other), List.of(other, one))) {
            wires.put(way, new ArrayDeque<>());
            at(way.get(0)).linkUp(way.get(1));
            at(way.get(0)).roundTrip(way.get(1), 2_000_000L * millis);
        }
    }

    void cut(String one, String other) {
        for (List<String> way : List.of(List.of(one, other), List.of(other, one))) {
            wires.remove(way);
            at(way.get(0)).linkDown(way.get(1));
        }
    }

    List<String> neighbours(String cluster) {
        return wires.keySet().stream()
                .filter(way -> way.get(0).equals(cluster))
                .map(way -> way.get(1))
                .toList();
    }

    /** Lets time pass, exchanges updates until there are none, and returns the number of rounds. */
    int advance(int seconds) {
        time.advance(Duration.ofSeconds(seconds));
        int rounds = 0;
        while (round(() -> true)) {
            assertThat(++rounds).as("rounds until the updates end").isLessThan(500);
        }
        return rounds;
    }

    /**
     * Polls all graphs, delivers on the links that are not delayed, and returns whether any did.
     */
    boolean round(BooleanSupplier delivers) {
        graphs.forEach(
                (from, graph) ->
                        graph.poll()
                                .forEach((to, bytes) -> wires.get(List.of(from, to)).add(bytes)));
        long before = updates;
        wires.forEach(
                (way, waiting) -> {
                    while (!waiting.isEmpty() && delivers.getAsBoolean()) {
                        updates++;
                        at(way.get(1)).receive(way.get(0), waiting.remove());
                    }
                });
        return updates > before;
    }

    /** Returns the paths for one message, as in {@code b>d c>d}. */
    String paths(String from, String to, HopStrategy strategy) {
        return at(from).paths(to, strategy).stream()
                .map(path -> String.join(">", path))
                .collect(Collectors.joining(" "));
    }
}
