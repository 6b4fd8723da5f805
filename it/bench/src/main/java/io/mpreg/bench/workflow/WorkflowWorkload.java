package io.mpreg.bench.workflow;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sagas a second on one node and on three, beside three durable sends in a row; the heap and the
 * start of a node with waiting requests; a backlog; a long chain; and the lookup of a result.
 */
public final class WorkflowWorkload implements Workload {

    private static final int PORT = 9520;

    private final Servers servers;

    /** A measurement with a client at each node. */
    private interface Part {
        void measure(List<RemoteMpregClient> clients) throws Exception;
    }

    public WorkflowWorkload(Path root) {

        servers = new Servers(root);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        List<String> parts =
                options.choices(
                        "parts", "single", "replicated", "waiting", "results", "backlog", "chain");
        String on = options.choice("on", "liberty", "wildfly");
        int results = options.number("results", options.quick() ? 2_000 : 100_000);
        int rounds = options.number("rounds", options.quick() ? 2 : 5);
        if (results < 1 || rounds < 1) {
            throw new UsageException("--set results and --set rounds take 1 or more");
        }
        if (parts.contains("single")) {
            run(
                    List.of(single(options, Map.of())),
                    clients -> new RatePart(clients, on).measure(options, lines));
        }
        if (parts.contains("replicated")) {
            run(
                    ClusterSpecs.of(
                            servers,
                            "workflow",
                            on,
                            3,
                            options.number("port", PORT),
                            configuration(options, Map.of("mpreg.queue.replicas", "mpreg.rpc.#=3")),
                            Set.of(Application.MPREG)),
                    clients -> new RatePart(clients, on).measure(options, lines));
        }
        if (parts.contains("waiting")) {
            new WaitingPart(servers, single(options, Map.of()), options).measure(lines);
        }
        if (parts.contains("backlog")) {
            int backlog = options.number("backlog", options.quick() ? 2_000 : 100_000);
            run(
                    List.of(
                            single(
                                    options,
                                    Map.of(
                                            "mpreg.rpc.durable-calls",
                                            Integer.toString(backlog + 100)))),
                    clients -> new BacklogPart(clients.get(0)).measure(backlog, rounds, on, lines));
        }
        if (parts.contains("chain")) {
            ChainPart.measure(servers.fresh("workflow"), rounds, lines);
        }
        if (parts.contains("results")) {
            String count = Integer.toString(results);
            Map<String, String> room =
                    Map.of("mpreg.rpc.durable-results", count, "mpreg.rpc.durable-calls", count);
            run(
                    List.of(single(options, room)),
                    clients -> new ResultsPart(clients.get(0), results).measure(rounds, on, lines));
        }
    }

    private NodeSpec single(Options options, Map<String, String> defaults) throws IOException {
        Path folder = servers.folder("workflow");
        return new NodeSpec(
                Product.of(options.choice("on", "liberty", "wildfly")),
                "workflow",
                "a",
                Servers.freePort(options.number("port", PORT)),
                folder,
                folder.resolve("data"),
                configuration(options, defaults),
                Set.of(Application.MPREG));
    }

    private static Map<String, String> configuration(
            Options options, Map<String, String> defaults) {
        Map<String, String> all = new HashMap<>(defaults);
        all.putAll(options.settings());
        all.keySet().removeIf(key -> !key.startsWith("mpreg."));
        return all;
    }

    private void run(List<NodeSpec> specs, Part part) throws Exception {
        List<RunningNode> nodes = servers.startCluster(specs);
        List<RemoteMpregClient> clients = new ArrayList<>();
        try {
            for (NodeSpec spec : specs) {
                clients.add(MpregClients.connect(RemoteOptions.to(spec.webSocket())));
            }
            part.measure(clients);
        } finally {
            clients.forEach(RemoteMpregClient::close);
            servers.discard(nodes);
            for (RunningNode node : nodes) {
                servers.wipe(node.spec());
            }
        }
    }
}
