package io.mpreg.faults.federation;

import io.mpreg.api.MpregClient;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.bench.Options;
import io.mpreg.bench.Sockets;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.FederationSpecs;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.faults.rig.ProxyNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The servers, proxies and clients of one run, which are closed in reverse order. */
public final class LinkedServers implements AutoCloseable {

    private static final int PORT = 9580;

    private final Servers servers;
    private final ProxyNetwork network = new ProxyNetwork();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    public LinkedServers(Path root) {
        servers = new Servers(root);
        open.push(network);
    }

    /** Returns the specs of a chain of clusters, in the order of their names. */
    public List<NodeSpec> chain(Map<String, Integer> sizes, String on, Options options)
            throws IOException {
        Map<String, String> settings = new HashMap<>(options.settings());
        settings.keySet().removeIf(key -> !key.startsWith("mpreg."));
        settings.putAll(Sockets.of(options).settings());
        return FederationSpecs.chain(
                servers,
                new TreeMap<>(sizes),
                on,
                options.number("port", PORT),
                settings,
                Set.of(Application.MPREG));
    }

    public List<RunningNode> start(List<NodeSpec> specs) throws IOException, InterruptedException {
        List<RunningNode> nodes = servers.startClusters(specs);
        open.push(() -> servers.discard(nodes));
        if (!FederationSpecs.awaitPaths(specs)) {
            throw new IOException("the clusters have not linked, see " + specs.get(0).folder());
        }
        return nodes;
    }

    /** Returns a proxy in front of a node, which a cut of the network names by that node. */
    public ProxyNetwork.Proxy proxy(NodeSpec target) throws IOException {
        return network.link("", target.node(), target.port());
    }

    ProxyNetwork network() {
        return network;
    }

    public RemoteMpregClient connect(int port) {
        RemoteMpregClient client =
                MpregClients.connect(RemoteOptions.to("ws://127.0.0.1:" + port + "/mpreg/ws"));
        open.push(client);
        return client;
    }

    public static LinkStatus link(MpregClient client, String neighbour) {
        return client.federation().status().link(neighbour).orElseThrow();
    }

    @Override
    public void close() throws Exception {
        if (!open.isEmpty()) {
            try {
                open.pop().close();
            } finally {
                close();
            }
        }
    }
}
