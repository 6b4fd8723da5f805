package io.mpreg.bench.sessions;

import io.mpreg.bench.Options;
import io.mpreg.bench.peer.PeerNetwork;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.Diagnostics;
import io.mpreg.bench.server.NodeProbe;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Servers of Open Liberty in which the providers form their clusters. */
final class ProviderCluster implements AutoCloseable {

    private final Path root;
    private final Servers servers;
    private final List<NodeSpec> specs;
    private final boolean withMpreg;
    private final List<RunningNode> running = new ArrayList<>();

    /** Plans servers on the free ports from a first one on. */
    ProviderCluster(
            Path root, Options options, String name, int nodes, int firstPort, boolean withMpreg)
            throws IOException {
        this.root = root;
        this.servers = new Servers(root);
        this.withMpreg = withMpreg;
        Map<String, String> configuration = new HashMap<>(options.settings());
        configuration.keySet().removeIf(key -> !key.startsWith("mpreg."));
        Set<Application> applications = withMpreg ? Set.of(Application.MPREG) : Set.of();
        Product product = Product.LIBERTY;
        Path folder = servers.folder(name + "-alone");
        this.specs =
                nodes == 1
                        ? List.of(
                                new NodeSpec(
                                        product,
                                        name,
                                        "a",
                                        Servers.freePort(firstPort),
                                        folder,
                                        folder.resolve("data"),
                                        configuration,
                                        applications))
                        : ClusterSpecs.of(
                                servers,
                                name,
                                product.label(),
                                nodes,
                                firstPort,
                                configuration,
                                applications);
    }

    List<NodeSpec> specs() {
        return specs;
    }

    /** Lays out the servers; where MPREG runs, it keeps their HTTP sessions. */
    void install(Path war) throws IOException {
        for (NodeSpec spec : specs) {
            servers.install(
                    spec,
                    new ServerSetup(Optional.empty(), List.of(war), ServerSetup.Profile.STANDARD)
                            .withSessions(withMpreg));
        }
    }

    void start() throws IOException, InterruptedException {
        running.addAll(servers.run(specs, new PeerNetwork(root, specs)::jvmOptions));
        if (withMpreg && specs.size() > 1) {
            NodeProbe.awaitCluster(specs);
        }
    }

    /** Returns the processor time of all servers. */
    long processorNanos() {
        return running.stream()
                .mapToLong(node -> new Diagnostics(node.pid()).processorNanos())
                .sum();
    }

    /** Kills the servers: they keep nothing, and an orderly stop would move their entries. */
    @Override
    public void close() throws IOException {
        servers.discard(running);
    }
}
