package io.mpreg.bench.database;

import io.mpreg.bench.Await;
import io.mpreg.bench.Options;
import io.mpreg.bench.Sockets;
import io.mpreg.bench.WebArchive;
import io.mpreg.bench.beans.BeanProbe;
import io.mpreg.bench.beans.app.ArrivedOrders;
import io.mpreg.bench.peer.PeerLibrary;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.Database;
import io.mpreg.bench.server.NodeProbe;
import io.mpreg.bench.server.NodeSpec;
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
import java.util.TreeMap;

/**
 * One node, a pair with a witness, or three nodes. The first takes the orders and runs the peers,
 * the second writes MPREG's invoices, and the third only keeps its replicas.
 */
final class ShopServers implements AutoCloseable {
    private static final int PORT = 9470;

    private final Path root;
    private final Servers servers;
    private final List<NodeSpec> specs;
    private final List<RunningNode> running = new ArrayList<>();

    ShopServers(Path root, Options options, int nodes, Map<String, String> environment)
            throws IOException {
        this.root = root;
        this.servers = new Servers(root, environment);
        Map<String, String> keys = new HashMap<>(nodes > 1 ? Sockets.TLS.settings() : Map.of());
        keys.put("mpreg.queue.replicas", "auto");
        keys.put("mpreg.client.compatibility", "0.5");
        keys.put("mpreg.client.outbox", Database.JNDI_NAME);
        // So the inbox loses as many rows as it gains, as it does after a week of the default.
        keys.put("mpreg.client.inbox-retention", "1s");
        if (nodes == 2) {
            keys.put(NodeSpec.WITNESS, Database.JNDI_NAME);
        }
        options.settings()
                .forEach(
                        (key, value) -> {
                            if (key.startsWith("mpreg.")) {
                                keys.put(key, value);
                            }
                        });
        this.specs =
                ClusterSpecs.of(
                        servers,
                        "shop",
                        options.choice("on", "liberty", "wildfly"),
                        nodes,
                        options.number("port", PORT),
                        keys,
                        Set.of(Application.MPREG));
    }

    NodeSpec sender() {
        return specs.get(0);
    }

    private NodeSpec receiver() {
        return specs.get(Math.min(1, specs.size() - 1));
    }

    BeanProbe probe(ShopWay way) {
        return new BeanProbe(way.transport, sender(), way.crossesServers() ? receiver() : sender());
    }

    void start(Database database, List<ShopWay> ways) throws IOException, InterruptedException {
        Path folder = servers.fresh("shop");
        for (NodeSpec spec : specs) {
            List<Path> wars =
                    spec.equals(sender()) || spec.equals(receiver())
                            ? List.of(archive(spec, ways).writeTo(folder.resolve(BeanProbe.WAR)))
                            : List.of();
            servers.install(
                    spec,
                    new ServerSetup(Optional.of(database), wars, ServerSetup.Profile.STANDARD));
        }
        List<String> options =
                List.of(
                        "-Xms512m",
                        // WildFly gets as many connections as Open Liberty has by default.
                        "-Dorder-desk.pool=50",
                        "-D" + ArrivedOrders.FILE + "=" + folder.resolve("arrivals"));
        running.addAll(servers.run(specs, spec -> options));
        if (specs.size() > 1) {
            NodeProbe.awaitCluster(specs);
        }
        if (specs.size() == 2) {
            try (NodeProbe probe = new NodeProbe(sender())) {
                Await.cleared(probe::pairObstacle);
            }
        }
    }

    /** Fails unless the nodes talk over TLS. */
    void checkLinks() throws IOException {
        if (specs.size() > 1) {
            Sockets.TLS.checkLink(receiver(), "members");
        }
    }

    private WebArchive archive(NodeSpec spec, List<ShopWay> ways)
            throws IOException, InterruptedException {
        WebArchive war = BeanProbe.archive(root).typesOf(root, ShopWay.APPLICATION);
        // Both peers bring SLF4J, of which the later one stays.
        Map<String, Path> jars = new TreeMap<>();
        for (ShopWay way : ways) {
            if (spec.equals(sender()) && !way.library().isEmpty()) {
                war.typesOf(root, way.transport.substring(0, way.transport.lastIndexOf('.')));
                for (Path jar : new PeerLibrary(root, way.library()).files().orElseThrow()) {
                    jars.put(jar.getFileName().toString().replaceAll("-\\d.*", ""), jar);
                }
            }
        }
        String exclusions =
                (spec.equals(receiver()) ? "" : exclusion("Billing"))
                        + (spec.equals(sender()) ? "" : exclusion("Warehouse"));
        return war.libraries(List.copyOf(jars.values()))
                .text(
                        "beans.xml",
                        """
                        <beans xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0"><scan>%s</scan></beans>
                        """
                                .formatted(exclusions));
    }

    private static String exclusion(String bean) {
        return "<exclude name=\"" + ShopWay.APPLICATION + "." + bean + "\"/>";
    }

    /** Kills the servers, whose data is of no further use. */
    @Override
    public void close() throws IOException {
        servers.discard(running);
    }
}
