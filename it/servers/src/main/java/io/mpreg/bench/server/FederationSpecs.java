package io.mpreg.bench.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The specs of the servers of several clusters in a chain, where each dials the one before it. */
public final class FederationSpecs {

    public static final String LINK = "mpreg.federation.link.";
    public static final String RULE = "mpreg.federation.rule.";

    private FederationSpecs() {}

    /**
     * Returns the specs of all nodes on free ports, cluster by cluster. The settings override the
     * links; a link or a rule that names a cluster is left out on that cluster itself.
     *
     * @param sizes the number of nodes by cluster, in the order of the chain
     * @param on {@code liberty}, {@code wildfly}, or {@code mixed} for clusters of both in turn
     */
    public static List<NodeSpec> chain(
            Servers servers,
            Map<String, Integer> sizes,
            String on,
            int firstPort,
            Map<String, String> settings,
            Set<Application> applications)
            throws IOException {
        List<String> names = List.copyOf(sizes.keySet());
        Path password =
                Files.writeString(
                        servers.fresh("federation-login").resolve("password"), TestUsers.PASSWORD);
        List<NodeSpec> all = new ArrayList<>();
        List<NodeSpec> previous = List.of();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            Map<String, String> own = NodeSpec.withTcpOffset(settings, all.size());
            own.entrySet().removeIf(setting -> isAbout(name, setting.getKey(), setting.getValue()));
            if (i > 0) {
                own.putIfAbsent(
                        LINK + names.get(i - 1),
                        previous.stream()
                                .map(node -> url(node.port()))
                                .collect(Collectors.joining(",")));
            }
            if (i + 1 < names.size()) {
                own.putIfAbsent(LINK + names.get(i + 1), "incoming");
            }
            Set<String> keys = Set.copyOf(own.keySet());
            // The options of a link apply only to the clusters that have this link.
            own.keySet()
                    .removeIf(
                            key ->
                                    key.startsWith(LINK)
                                            && key.lastIndexOf('.') > LINK.length()
                                            && !keys.contains(
                                                    key.substring(0, key.lastIndexOf('.'))));
            if ("true".equals(own.get(NodeSpec.SECURED))) {
                own.putIfAbsent(
                        "mpreg.federation.password-file", password.toAbsolutePath().toString());
            }
            int size = Objects.requireNonNull(sizes.get(name));
            int port = all.isEmpty() ? firstPort : all.get(all.size() - 1).port() + 1;
            previous =
                    ClusterSpecs.of(
                            servers,
                            name + "-n",
                            ClusterSpecs.product(on, i).label(),
                            size,
                            port,
                            own,
                            applications);
            for (NodeSpec node : previous) {
                all.add(
                        new NodeSpec(
                                node.product(),
                                node.node(),
                                name,
                                node.port(),
                                node.folder(),
                                node.data(),
                                size == 1 ? own : node.settings(),
                                applications));
            }
        }
        return all;
    }

    private static boolean isAbout(String cluster, String key, String value) {
        return key.equals(LINK + cluster)
                || (key.startsWith(RULE)
                        && value.matches(".*\\sto=(\\S*,)?" + cluster + "([,\\s].*)?"));
    }

    /** Returns the URL of the federation's endpoint at a port. */
    public static String url(int port) {
        return "ws://127.0.0.1:" + port + "/mpreg/federation";
    }

    /** Returns the clusters to which a node has links. */
    static List<String> neighbours(NodeSpec spec) {
        return spec.settings().keySet().stream()
                .filter(key -> key.startsWith(LINK) && key.lastIndexOf('.') < LINK.length())
                .map(key -> key.substring(LINK.length()))
                .toList();
    }

    /** Waits until each node has a path to all other clusters, and returns whether they all do. */
    public static boolean awaitPaths(List<NodeSpec> specs) throws InterruptedException {
        long others = specs.stream().map(NodeSpec::cluster).distinct().count() - 1;
        long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        for (NodeSpec spec : specs) {
            try (NodeProbe probe = new NodeProbe(spec)) {
                while (probe.ask("federation.status", Map.of()).texts("reachable").size()
                        < others) {
                    if (System.nanoTime() - end > 0) {
                        return false;
                    }
                    TimeUnit.MILLISECONDS.sleep(100);
                }
            }
        }
        return true;
    }
}
