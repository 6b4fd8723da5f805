package io.mpreg.bench.cluster;

import io.mpreg.bench.Options;
import io.mpreg.bench.Sockets;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workload;
import io.mpreg.bench.pubsub.TopicsAcrossNodes;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.rpc.CallsAcrossNodes;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import java.nio.file.Path;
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
        parts.put("topics", new TopicsAcrossNodes(root)::measure);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        Collection<ClusterPart> chosen = chosen(options.settings().getOrDefault("part", "all"));
        String on = options.settings().getOrDefault("on", "liberty");
        Sockets sockets = Sockets.of(options);
        lines.progress("starting two nodes on " + on);
        List<RunningNode> nodes =
                servers.startCluster(
                        ClusterSpecs.of(
                                servers,
                                "cluster",
                                on,
                                2,
                                options.number("port", PORT),
                                sockets.settings(),
                                Set.of(Application.MPREG)));
        try {
            sockets.checkLink(nodes.get(0).spec(), "members");
            String first = sockets.url(nodes.get(0).spec());
            for (ClusterPart part : chosen) {
                part.measure(first, sockets.url(nodes.get(1).spec()), options, lines);
            }
        } finally {
            servers.discard(nodes);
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
}
