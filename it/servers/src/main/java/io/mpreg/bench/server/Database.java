package io.mpreg.bench.server;

import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * The database behind the data source {@value #JNDI_NAME} of a test server, or its default one.
 *
 * @param url a JDBC URL of H2 or PostgreSQL
 * @param validated whether the pool of {@value #JNDI_NAME} checks a connection before each use
 */
public record Database(String url, boolean validated) {

    public static final String JNDI_NAME = "jdbc/order-desk";
    public static final String USER = "orders";

    /** The JNDI name that the default data source has beside its standard one. */
    public static final String DEFAULT_NAME = "jdbc/default";

    /** The most connections of a default data source. */
    static final int POOL = 50;

    public Database(String url) {
        this(url, false);
    }

    public Database withValidation() {
        return new Database(url, true);
    }

    /** Returns the port of a database that runs as a server. */
    public int port() {
        return URI.create(url.substring(url.indexOf("//"))).getPort();
    }

    /** Returns this database as it is reached through another port. */
    public Database atPort(int other) {
        return new Database(url.replace(":" + port() + "/", ":" + other + "/"), validated);
    }

    /** Returns an H2 database inside the server. It survives a restart if the node's data does. */
    static Database embedded(NodeSpec spec, String name) {
        Path folder =
                spec.data().startsWith(spec.folder())
                        ? spec.folder()
                        : spec.folder()
                                .resolveSibling(
                                        "h2-" + Integer.toHexString(spec.data().hashCode()));
        return new Database(
                "jdbc:h2:"
                        + folder.toAbsolutePath().resolve(name)
                        + ";WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE");
    }

    /** Returns the embedded database for the applications of others. */
    static Database embeddedDefault(NodeSpec spec) {
        // Open Liberty's EclipseLink writes identity columns as the first version of H2 took them.
        return new Database(
                embedded(spec, "default").url
                        + (spec.product() == Product.LIBERTY ? ";MODE=LEGACY" : ""));
    }

    /** Opens a connection from this process. */
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url, USER, TestUsers.PASSWORD);
    }

    /** Returns whether a test restarts it, so that pools must check their connections. */
    boolean isRestartable() {
        return url.startsWith("jdbc:h2:tcp:") && url.contains("/mem:");
    }

    Class<?> xaDataSource() {
        try {
            return Class.forName(
                    url.startsWith("jdbc:h2:")
                            ? "org.h2.jdbcx.JdbcDataSource"
                            : "org.postgresql.xa.PGXADataSource");
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the driver for " + url + " is missing", e);
        }
    }

    Path driverJar() {
        return Path.of(
                URI.create(
                        xaDataSource()
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString()));
    }
}
