package io.mpreg.bench.partition;

import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.NodeProbe;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.QuickStart;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Real servers behind proxies, which are killed, stopped and cut off. */
final class ReplicaServers implements Closeable {
    final ProxyNetwork network = new ProxyNetwork();

    private final Servers servers;
    private final List<RunningNode> nodes = new ArrayList<>();
    private final Map<Product, Path> archives = new EnumMap<>(Product.class);

    ReplicaServers(Servers servers) {
        this.servers = servers;
    }

    /**
     * Starts the cluster.
     *
     * @param archiving whether the first orderly stop of each product records its classes for later
     *     starts
     */
    void start(List<NodeSpec> specs, boolean archiving) throws IOException, InterruptedException {
        List<String> urls = new ArrayList<>();
        for (NodeSpec spec : specs) {
            urls.add(ClusterSpecs.url(network.add(spec)));
        }
        List<CompletableFuture<RunningNode>> starts = new ArrayList<>();
        for (NodeSpec direct : specs) {
            NodeSpec spec =
                    ClusterSpecs.with(
                            direct,
                            Map.of(
                                    "mpreg.cluster.url",
                                    urls.get(starts.size()),
                                    "mpreg.cluster.seeds",
                                    String.join(",", urls)));
            servers.install(
                    spec, new ServerSetup(Optional.empty(), List.of(), ServerSetup.Profile.LEAN));
            Path archive = spec.folder().resolve("classes.jsa");
            boolean first = archives.putIfAbsent(spec.product(), archive) == null;
            List<String> options =
                    first && archiving ? QuickStart.recording(archive) : QuickStart.using(archive);
            starts.add(
                    CompletableFuture.supplyAsync(
                            () -> run(spec, options), task -> new Thread(task).start()));
        }
        try {
            CompletableFuture.allOf(starts.toArray(CompletableFuture<?>[]::new)).join();
        } finally {
            starts.stream()
                    .filter(start -> !start.isCompletedExceptionally())
                    .forEach(start -> nodes.add(start.join()));
        }
        NodeProbe.awaitCluster(specs);
    }

    private RunningNode run(NodeSpec spec, List<String> options) {
        try {
            return servers.run(spec, options);
        } catch (IOException | InterruptedException e) {
            throw new CompletionException(e);
        }
    }

    /** Ends a server, with SIGKILL or in order, and starts it again on its data. */
    void restart(int index, boolean kill) throws IOException, InterruptedException {
        RunningNode node = nodes.get(index);
        if (kill) {
            servers.kill(node);
        } else {
            node.stop();
        }
        servers.stop(node);
        nodes.set(
                index,
                servers.run(
                        node.spec(),
                        QuickStart.using(
                                Objects.requireNonNull(archives.get(node.spec().product())))));
    }

    @Override
    public void close() throws IOException {
        nodes.forEach(servers::kill);
        try (network) {
            for (RunningNode node : nodes) {
                servers.stop(node);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
