package io.mpreg.it.contract.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.it.contract.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import javax.sql.CommonDataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.h2.tools.Server;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A database on the loopback address that ends with the tests' JVM.
 *
 * @param dataSource the driver's class: XA for H2 and MariaDB, one-phase for PostgreSQL
 */
record TestDatabase(Class<? extends CommonDataSource> dataSource, String url, String user) {

    static final String PASSWORD = "only-for-tests";

    private static final String OWNER = "tester";
    private static final String ROWS =
            "CREATE TABLE probe_rows (id VARCHAR(36) PRIMARY KEY, label VARCHAR(80))";
    private static final int NOT_INSTALLED = 3;

    /** Starts an H2 database. */
    static TestDatabase h2() {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        String name = "mem:" + UUID.randomUUID();
        new TestDatabase(JdbcDataSource.class, "jdbc:h2:" + name + ";DB_CLOSE_DELAY=-1", OWNER)
                .execute(ROWS);
        try {
            int port = Server.createTcpServer("-tcpPort", "0", "-tcpDaemon").start().getPort();
            return new TestDatabase(
                    JdbcDataSource.class, "jdbc:h2:tcp://127.0.0.1:" + port + "/" + name, OWNER);
        } catch (SQLException e) {
            throw new IllegalStateException("H2 did not start", e);
        }
    }

    /** Starts a PostgreSQL database. */
    static TestDatabase postgresql() {
        return byScript("postgresql", PGSimpleDataSource.class);
    }

    /** Starts a MariaDB database. */
    static TestDatabase mariadb() {
        return byScript("mariadb", MariaDbDataSource.class);
    }

    private static TestDatabase byScript(String name, Class<? extends CommonDataSource> driver) {
        try {
            Process script =
                    new ProcessBuilder(
                                    System.getProperty("mpreg.test." + name),
                                    Integer.toString(freePort()),
                                    OWNER,
                                    PASSWORD)
                            .start();
            String url = script.inputReader().readLine();
            if (url != null) {
                TestDatabase database = new TestDatabase(driver, url, OWNER);
                database.execute(ROWS);
                return database;
            }
            if (script.onExit().join().exitValue() != NOT_INSTALLED) {
                throw new IOException(new String(script.getErrorStream().readAllBytes(), UTF_8));
            }
            throw Programs.missing("the server of " + name);
        } catch (IOException e) {
            throw new UncheckedIOException(name + " did not start", e);
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Creates a user who may write the probe's rows and nothing else. */
    TestDatabase restrictedTo(String name) {
        execute("CREATE USER " + name + " PASSWORD '" + PASSWORD + "'");
        execute("GRANT ALL ON probe_rows TO " + name);
        return new TestDatabase(dataSource, url, name);
    }

    void execute(String sql) {
        try (Connection connection = DriverManager.getConnection(url, user, PASSWORD);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    /** Counts the committed rows that scripts with this id wrote. */
    long rows(String id) {
        return count("probe_rows WHERE label = '" + id + "'");
    }

    /** Counts the rows of a table, which may be followed by a WHERE clause. */
    long count(String from) {
        try (Connection connection = DriverManager.getConnection(url, user, PASSWORD);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT COUNT(*) FROM " + from)) {
            result.next();
            return result.getLong(1);
        } catch (SQLException e) {
            throw new IllegalStateException("cannot count " + from, e);
        }
    }
}
