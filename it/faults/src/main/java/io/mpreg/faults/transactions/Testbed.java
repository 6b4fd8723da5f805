package io.mpreg.faults.transactions;

import io.mpreg.bench.Options;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.Database;
import io.mpreg.bench.server.DatabaseServer;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An application server with MPREG and a database, as the settings {@code on}, {@code database} and
 * {@code port} choose them. Settings that begin with {@code mpreg.} go to the server.
 */
public final class Testbed implements Closeable {

    private static final int PORT = 9680;
    private static final int DATABASE_PORT_OFFSET = 100;

    private final Servers servers;
    private final NodeSpec spec;
    private final String databaseName;
    private final DatabaseServer databaseServer;
    private @Nullable RunningNode node;

    public Testbed(
            Path root,
            Options options,
            Product byDefault,
            Map<String, String> configuration,
            Set<Application> applications)
            throws IOException, InterruptedException, SQLException {
        Product product = Product.of(options.settings().getOrDefault("on", byDefault.label()));
        int port = Servers.freePort(options.number("port", PORT));
        servers = new Servers(root);
        Path folder = servers.folder("transactions-" + product.label());
        Map<String, String> keys = new TreeMap<>(options.settings());
        keys.keySet().removeIf(key -> !key.startsWith("mpreg."));
        keys.putAll(configuration);
        spec =
                new NodeSpec(
                        product,
                        "transactions",
                        "a",
                        port,
                        folder,
                        folder.resolve("data"),
                        keys,
                        applications);
        databaseName = options.settings().getOrDefault("database", "h2");
        databaseServer =
                DatabaseServer.start(
                        databaseName, root, Servers.freePort(port + DATABASE_PORT_OFFSET));
    }

    public NodeSpec spec() {
        return spec;
    }

    public Database database() {
        return databaseServer.database();
    }

    public void install(ServerSetup.Profile profile, List<Path> wars) throws IOException {
        servers.install(spec, new ServerSetup(Optional.of(database()), wars, profile));
    }

    public void start(List<String> jvmOptions) throws IOException, InterruptedException {
        node = servers.run(spec, jvmOptions);
    }

    RemoteMpregClient connect() {
        return MpregClients.connect(RemoteOptions.to(spec.webSocket()).application("bench"));
    }

    private void stop() throws IOException, InterruptedException {
        if (node != null) {
            servers.stop(node);
            node = null;
        }
    }

    /** Returns a modifiable description for result lines. */
    public Map<String, Object> settings() {
        return new TreeMap<>(Map.of("on", spec.product().label(), "database", databaseName));
    }

    @Override
    public void close() throws IOException {
        try (databaseServer) {
            stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
