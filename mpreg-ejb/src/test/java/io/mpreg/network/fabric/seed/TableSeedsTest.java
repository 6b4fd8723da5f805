package io.mpreg.network.fabric.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table of members on real database servers. */
@Tag("external")
class TableSeedsTest {
    private static final String PASSWORD = "only-for-tests";
    private static final URI A = Seed.parse("a:9080");
    private static final URI B = Seed.parse("b:9080");

    private Process server;
    private String url;

    @AfterEach
    void stop() throws IOException {
        server.getOutputStream().close();
        server.onExit().join();
    }

    /* One test for each server, because a start takes seconds. */
    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mariadb"})
    void nodesMeetInTheTable(String product) throws Exception {
        start(product);
        DataSource database = as("tester");
        aUserWhoMayNotCreateItIsToldSo(database, product);

        TableSeeds a = new TableSeeds("jdbc/x", name -> database, "shop", A);
        TableSeeds b = new TableSeeds("jdbc/x", name -> database, "shop", B);
        assertThat(a.find()).isEmpty();
        assertThat(b.find()).containsExactly(Seed.of(A));
        assertThat(new TableSeeds("jdbc/x", name -> database, "Shop", Seed.parse("c:1")).find())
                .isEmpty();

        run("stop");
        assertThatThrownBy(a::find).isInstanceOf(IOException.class);
        run("start");
        assertThat(a.find()).containsExactlyInAnyOrder(Seed.of(A), Seed.of(B));

        // A live node restores its row, and one that has left does not.
        a.remove(B);
        a.remove(A);
        assertThat(b.find()).isEmpty();
        assertThat(a.find()).containsExactly(Seed.of(B));
        assertThat(b.find()).containsExactly(Seed.of(B));

        TableSeeds moved = new TableSeeds("jdbc/x", name -> database, "SHOP", B);
        assertThat(moved.find()).isEmpty();
        assertThat(moved.find()).containsExactly(Seed.of(B));
    }

    private void aUserWhoMayNotCreateItIsToldSo(DataSource owner, String product)
            throws SQLException {
        try (Connection connection = owner.getConnection();
                Statement statement = connection.createStatement()) {
            if (product.equals("mariadb")) {
                statement.execute("CREATE USER clerk@127.0.0.1 IDENTIFIED BY '" + PASSWORD + "'");
                statement.execute("GRANT SELECT ON * TO clerk@127.0.0.1");
            } else {
                statement.execute("CREATE USER clerk PASSWORD '" + PASSWORD + "'");
                statement.execute("REVOKE CREATE ON SCHEMA public FROM PUBLIC");
            }
        }
        DataSource restricted = as("clerk");
        assertThatThrownBy(new TableSeeds("jdbc/x", name -> restricted, "shop", A)::find)
                .hasMessageContainingAll("MPREG_MEMBERS", "denied");
    }

    private void start(String product) throws IOException {
        String port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = Integer.toString(free.getLocalPort());
        }
        server =
                new ProcessBuilder("../it/orders/" + product, port, "tester", PASSWORD)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        url = server.inputReader().readLine();
        assertThat(url).as("%s is installed and has started", product).isNotNull();
    }

    private void run(String command) throws IOException {
        server.outputWriter().append(command).append('\n').flush();
        assertThat(server.inputReader().readLine()).isEqualTo(command);
    }

    /** Returns a data source that only opens connections. */
    private DataSource as(String user) {
        return (DataSource)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {DataSource.class},
                        (proxy, method, none) -> DriverManager.getConnection(url, user, PASSWORD));
    }
}
