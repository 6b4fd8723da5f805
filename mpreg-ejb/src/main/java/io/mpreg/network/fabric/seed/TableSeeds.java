package io.mpreg.network.fabric.seed;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.naming.NamingException;
import javax.sql.DataSource;

/**
 * The seeds in a database table, in which each node keeps a row. Rows have no time stamps, so
 * clocks do not matter: others delete the row of a node that has long been dead, and a live node
 * restores its own.
 */
public final class TableSeeds implements SeedSource {
    private static final Logger LOG = System.getLogger(TableSeeds.class.getName());
    private static final int TIMEOUT_SECONDS = 5;
    private static final String CREATE =
            "CREATE TABLE MPREG_MEMBERS (CLUSTER_ID VARCHAR(64) NOT NULL, NODE_URL VARCHAR(255) NOT NULL, PRIMARY KEY (CLUSTER_ID, NODE_URL))";
    private static final String SELECT =
            "SELECT CLUSTER_ID, NODE_URL FROM MPREG_MEMBERS WHERE CLUSTER_ID = ?";
    private static final String INSERT =
            "INSERT INTO MPREG_MEMBERS (CLUSTER_ID, NODE_URL) VALUES (?, ?)";
    private static final String DELETE =
            "DELETE FROM MPREG_MEMBERS WHERE CLUSTER_ID = ? AND NODE_URL = ?";

    private final String name;
    private final Naming naming;
    private final String cluster;
    private final URI self;
    private boolean left;

    /** The lookup of a data source, which may be bound later than the node starts. */
    public interface Naming {
        Object lookup(String name) throws NamingException;
    }

    public TableSeeds(String name, Naming naming, String cluster, URI self) {
        this.name = name;
        this.naming = naming;
        this.cluster = cluster;
        this.self = self;
    }

    @Override
    public synchronized List<Seed> find() throws IOException {
        try (Connection connection = connect()) {
            connection.setAutoCommit(true);
            List<Seed> seeds = selectOrCreate(connection);
            if (!left && !seeds.contains(Seed.of(self))) {
                // The collation may take a row of this URL in another cluster for the same.
                update(connection, DELETE, cluster, self.toString());
                update(connection, INSERT, cluster, self.toString());
            }
            return seeds;
        } catch (SQLException | NamingException e) {
            throw new IOException(e.toString(), e);
        }
    }

    @Override
    public synchronized void remove(URI url) throws IOException {
        left |= url.equals(self);
        try (Connection connection = connect()) {
            connection.setAutoCommit(true);
            update(connection, DELETE, cluster, url.toString());
        } catch (SQLException | NamingException e) {
            throw new IOException(e.toString(), e);
        }
    }

    private Connection connect() throws SQLException, NamingException {
        if (naming.lookup(name) instanceof DataSource source) {
            return source.getConnection();
        }
        throw new NamingException(name + " is not a data source");
    }

    private List<Seed> selectOrCreate(Connection connection) throws SQLException {
        try {
            return select(connection);
        } catch (SQLException missing) {
            try {
                update(connection, CREATE);
            } catch (SQLException notCreated) {
                // Another node may have been first.
                try {
                    return select(connection);
                } catch (SQLException e) {
                    throw new SQLException(
                            "MPREG_MEMBERS can be neither created ("
                                    + notCreated.getMessage()
                                    + ") nor read ("
                                    + e.getMessage()
                                    + ")",
                            e);
                }
            }
            return select(connection);
        }
    }

    private List<Seed> select(Connection connection) throws SQLException {
        List<Seed> seeds = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(SELECT)) {
            limitTime(connection, statement);
            statement.setString(1, cluster);
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    // MySQL and SQL Server ignore case by default.
                    if (!cluster.equals(rows.getString(1))) {
                        continue;
                    }
                    try {
                        seeds.add(Seed.of(Seed.parse(rows.getString(2))));
                    } catch (IllegalArgumentException e) {
                        LOG.log(Level.DEBUG, "a row of MPREG_MEMBERS has no valid URL", e);
                    }
                }
            }
        }
        return seeds;
    }

    private static void update(Connection connection, String sql, String... values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            limitTime(connection, statement);
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            statement.executeUpdate();
        }
    }

    /* H2 keeps a statement's timeout for the whole session, which the application gets next. */
    private static void limitTime(Connection connection, PreparedStatement statement)
            throws SQLException {
        if (!connection.getMetaData().getDatabaseProductName().equals("H2")) {
            statement.setQueryTimeout(TIMEOUT_SECONDS);
        }
    }

    @Override
    public String toString() {
        return "mpreg.cluster.data-source = '" + name + "'";
    }
}
