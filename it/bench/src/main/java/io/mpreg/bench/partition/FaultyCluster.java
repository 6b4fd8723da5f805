package io.mpreg.bench.partition;

import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.NodeProbe;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Real servers behind proxies, each with a client that provides a function. */
final class FaultyCluster {
    private static final List<String> QUICK_START =
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
    private static final Duration GIVE_UP = Duration.ofMinutes(2);

    private final Servers servers;
    private final ProxyNetwork network = new ProxyNetwork();
    private final List<Node> nodes = new ArrayList<>();
    private int functions;

    /** A server and its client. */
    static final class Node {
        private final RunningNode server;
        private final NodeProbe probe;
        private @Nullable Object provider;
        private String function = "";
        private boolean paused;

        private Node(RunningNode server) {
            this.server = server;
            this.probe = new NodeProbe(server.spec());
        }

        String id() {
            return server.spec().node();
        }
    }

    FaultyCluster(Servers servers) {
        this.servers = servers;
    }

    void start(List<NodeSpec> specs) throws IOException, InterruptedException {
        List<String> urls = new ArrayList<>();
        for (NodeSpec spec : specs) {
            urls.add(ClusterSpecs.url(network.add(spec)));
        }
        for (int i = 0; i < specs.size(); i++) {
            NodeSpec spec =
                    ClusterSpecs.with(
                            specs.get(i),
                            Map.of(
                                    "mpreg.cluster.url",
                                    urls.get(i),
                                    "mpreg.cluster.seeds",
                                    String.join(",", urls)));
            servers.install(
                    spec, new ServerSetup(Optional.empty(), List.of(), ServerSetup.Profile.LEAN));
            nodes.add(new Node(servers.run(spec, QUICK_START)));
            changeCatalog(nodes.get(i));
        }
        awaitAgreement(List.of(nodes));
    }

    /**
     * Strikes a node, and returns the milliseconds until each side agrees within itself. Then
     * changes the catalog on each side.
     */
    OptionalDouble strike(Fault fault, int victim) throws IOException, InterruptedException {
        Node node = nodes.get(victim);
        switch (fault) {
            case KILL -> servers.kill(node.server);
            case STOP -> ProcessHandle.of(node.server.pid()).ifPresent(ProcessHandle::destroy);
            case PAUSE -> pause(node, true);
            case CUT -> network.cut((from, to) -> from.equals(node.id()) || to.equals(node.id()));
            case CUT_OUT -> network.cut((from, to) -> from.equals(node.id()));
            case CUT_IN -> network.cut((from, to) -> to.equals(node.id()));
            case CUT_PAIR -> {
                Set<String> pair = Set.of(node.id(), nodes.get((victim + 1) % nodes.size()).id());
                network.cut((from, to) -> pair.contains(from) && pair.contains(to));
                // There are no sides that could agree, so only the healing is timed.
                TimeUnit.SECONDS.sleep(12);
                nodes.forEach(this::changeCatalog);
                return OptionalDouble.empty();
            }
        }
        List<Node> others = new ArrayList<>(nodes);
        others.remove(victim);
        List<List<Node>> sides =
                fault.keepsServing() ? List.of(others, List.of(node)) : List.of(others);
        double millis = awaitAgreement(sides);
        sides.forEach(side -> side.forEach(this::changeCatalog));
        return OptionalDouble.of(millis);
    }

    /**
     * Ends a fault, and returns the milliseconds until all agree. The start of a server does not
     * count.
     */
    double heal(Fault fault, int victim) throws IOException, InterruptedException {
        Node node = nodes.get(victim);
        if (fault.keepsServing()) {
            network.heal();
        } else if (fault == Fault.PAUSE) {
            pause(node, false);
        } else {
            node.server.stop();
            servers.stop(node.server);
            node.probe.close();
            nodes.set(victim, new Node(servers.run(node.server.spec(), QUICK_START)));
            changeCatalog(nodes.get(victim));
        }
        return awaitAgreement(List.of(nodes));
    }

    private static void pause(Node node, boolean pause) throws IOException, InterruptedException {
        String command = "kill " + (pause ? "-STOP " : "-CONT ") + node.server.pid();
        if (new ProcessBuilder("sh", "-c", command).start().waitFor() != 0) {
            throw new IOException(command + " failed");
        }
        node.paused = pause;
    }

    private void changeCatalog(Node node) {
        if (node.provider != null) {
            node.probe.ask("rpc.unregister", Map.of("provider", node.provider));
        }
        node.function = "probe.f" + ++functions;
        node.provider =
                node.probe.ask("rpc.register", Map.of("function", node.function)).get("provider");
    }

    private static double awaitAgreement(List<List<Node>> sides) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            List<String> differences =
                    sides.stream().flatMap(side -> difference(side).stream()).toList();
            long nanos = System.nanoTime() - start;
            if (differences.isEmpty()) {
                return nanos / 1e6;
            }
            if (nanos > GIVE_UP.toNanos()) {
                throw new IllegalStateException("the nodes do not agree: " + differences);
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    /* The catalogs must be equal, and must have exactly the current functions of this side. */
    private static Optional<String> difference(List<Node> side) {
        Set<String> ids = side.stream().map(Node::id).collect(Collectors.toSet());
        Set<String> functions =
                side.stream()
                        .map(node -> node.id() + " function " + node.function)
                        .collect(Collectors.toSet());
        Set<Set<String>> catalogs = new HashSet<>();
        for (Node node : side) {
            Set<String> members = node.probe.members();
            if (!members.equals(ids)) {
                return Optional.of(node.id() + " has the members " + members);
            }
            Set<String> catalog = node.probe.catalog();
            catalogs.add(catalog);
            if (catalogs.size() > 1
                    || !catalog.stream()
                            .filter(entry -> entry.contains(" function probe."))
                            .collect(Collectors.toSet())
                            .equals(functions)) {
                return Optional.of(node.id() + " has the catalog " + catalog);
            }
        }
        return Optional.empty();
    }

    void stop() throws IOException, InterruptedException {
        network.close();
        for (Node node : nodes) {
            if (node.paused) {
                servers.kill(node.server);
            }
            servers.stop(node.server);
        }
    }
}
