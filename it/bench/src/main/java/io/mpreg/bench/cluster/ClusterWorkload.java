package io.mpreg.bench.cluster;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.rpc.CallsAcrossNodes;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Traffic between two nodes over loopback, beside traffic on one node and beside other clusters.
 */
public final class ClusterWorkload implements Workload {
    private static final int PORT = 9380;

    private final Servers servers;
    private final Map<String, ClusterPart> parts = new LinkedHashMap<>();

    public ClusterWorkload(Path root) {
        servers = new Servers(root);
        parts.put("calls", new CallsAcrossNodes(root)::measure);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        Collection<ClusterPart> chosen = chosen(options.settings().getOrDefault("part", "all"));
        Product product = Product.of(options.settings().getOrDefault("on", "liberty"));
        List<RunningNode> nodes = new ArrayList<>();
        try {
            lines.progress("starting two nodes on " + product.label());
            int port = Servers.freePort(options.number("port", PORT));
            nodes.add(start(product, "cluster-1", port, port));
            nodes.add(start(product, "cluster-2", Servers.freePort(port + 100), port));
            String first = nodes.get(0).spec().webSocket();
            awaitCluster(first);
            for (ClusterPart part : chosen) {
                part.measure(first, nodes.get(1).spec().webSocket(), options, lines);
            }
        } finally {
            for (RunningNode node : nodes) {
                servers.stop(node);
            }
        }
    }

    private Collection<ClusterPart> chosen(String name) {
        if (name.equals("all")) {
            return parts.values();
        }
        ClusterPart part = parts.get(name);
        if (part == null) {
            throw new UsageException(
                    "--set part takes all or one of " + parts.keySet() + ", not '" + name + "'");
        }
        return List.of(part);
    }

    private RunningNode start(Product product, String name, int port, int seed) throws Exception {
        Path folder = servers.folder(name);
        return servers.start(
                new NodeSpec(
                        product,
                        name,
                        "a",
                        port,
                        folder,
                        folder.resolve("data"),
                        Map.of(
                                "mpreg.cluster.seeds",
                                "ws://127.0.0.1:" + seed + "/mpreg/fabric",
                                "mpreg.cluster.url",
                                "ws://127.0.0.1:" + port + "/mpreg/fabric"),
                        Set.of(Application.MPREG)));
    }

    private static void awaitCluster(String url) throws InterruptedException {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(url))) {
            while (client.rpc().functions("mpreg.node").get(0).nodes().size() < 2) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException(
                            "the nodes did not find each other within a minute; see their logs");
                }
                Thread.sleep(100);
            }
        }
    }
}
