package io.mpreg.adapters;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.Database;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import io.mpreg.bench.server.TestUsers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.h2.tools.Server;

/** One server of {@link AdapterIT}, with its database and the test's ends of its applications. */
final class AdapterServer implements AutoCloseable {

    final NodeSpec spec;
    final Switchboard switchboard = new Switchboard();

    private final Servers servers;
    private final Path folder;
    private final int databasePort;
    private final Database database;
    private final TableArchives archives;

    private Server h2;
    private RunningNode node;
    private RemoteMpregClient client;

    AdapterServer(Servers servers, Product product, Path parent) throws IOException, SQLException {
        String name = "adapter-" + product.label();
        int port = Servers.freePort(9770 + 10 * product.ordinal());
        this.servers = servers;
        folder = Files.createDirectories(parent.resolve(name));
        spec =
                new NodeSpec(
                        product,
                        name,
                        name,
                        port,
                        servers.folder(name),
                        folder.resolve("data"),
                        Map.of(
                                "mpreg.transport.secured",
                                "true",
                                "mpreg.monitor.interval",
                                "1s",
                                "mpreg.security.rule.secret",
                                "deny send on secret to application:jms, application:channels"),
                        Set.of(Application.MPREG));
        databasePort = Servers.freePort(port + 5);
        database =
                new Database(
                        "jdbc:h2:tcp://127.0.0.1:"
                                + databasePort
                                + "/mem:"
                                + name
                                + ";DB_CLOSE_DELAY=-1");
        archives = new TableArchives(product, switchboard.port());
        startDatabase();
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE WRITTEN (NAME VARCHAR, TEXT VARCHAR)");
        }
    }

    /** Lays the server out with the applications of the table, and further ones. */
    void install(List<Path> applications) throws IOException, URISyntaxException {
        List<Path> all = new ArrayList<>(applications);
        all.add(archives.war(folder));
        all.add(archives.ear(folder));
        all.add(archives.modules(folder));
        all.add(archives.oneModule(folder));
        servers.install(
                spec,
                new ServerSetup(Optional.empty(), List.of(), ServerSetup.Profile.LEAN)
                        .withDefaultDatabase(database)
                        .withJms(all));
    }

    void started(RunningNode running) {
        node = running;
        client = connect(TestUsers.ADMIN);
    }

    RunningNode node() {
        return node;
    }

    /** Returns the administrator's client. */
    RemoteMpregClient client() {
        return client;
    }

    RemoteMpregClient connect(String user) {
        return MpregClients.connect(
                RemoteOptions.to(spec.webSocket())
                        .basic(user, TestUsers.PASSWORD)
                        .timeout(Cell.PATIENCE));
    }

    /** Returns the body of a response to the administrator, which must be a success. */
    String get(String path) throws IOException {
        URLConnection request = URI.create(spec.http() + path).toURL().openConnection();
        request.setRequestProperty("Authorization", TestUsers.authorization());
        request.setReadTimeout((int) Cell.PATIENCE.toMillis());
        try (InputStream in = request.getInputStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    void redeployNode() throws IOException, InterruptedException {
        servers.redeploy(node);
    }

    /** Deploys an application of the table again, and waits until it has started. */
    void redeploy(String fileName) throws IOException, InterruptedException {
        servers.redeploy(node, fileName);
    }

    void startDatabase() throws SQLException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        h2 =
                Server.createTcpServer("-tcpPort", String.valueOf(databasePort), "-ifNotExists")
                        .start();
    }

    void stopDatabase() {
        h2.stop();
    }

    /** Returns the orders for which a method has committed a row. */
    List<String> written(String name) throws SQLException {
        List<String> texts = new ArrayList<>();
        try (Connection connection = database.connect();
                PreparedStatement query =
                        connection.prepareStatement("SELECT TEXT FROM WRITTEN WHERE NAME = ?")) {
            query.setString(1, name);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    texts.add(rows.getString(1));
                }
            }
        }
        return texts;
    }

    @Override
    public void close() throws IOException {
        if (node != null) {
            client.close();
            servers.discard(List.of(node));
        }
        switchboard.close();
        stopDatabase();
    }
}
