package io.mpreg.bench.database;

import io.mpreg.bench.database.app.Chain;
import io.mpreg.bench.server.Database;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** The tables of the shop, which are the same for all subjects, and that of db-scheduler. */
final class ShopTables implements AutoCloseable {
    private static final String COLUMNS =
            " (id BIGSERIAL PRIMARY KEY, number BIGINT, customer TEXT, total NUMERIC)";

    /** Its index for priorities is left out, since they are off. */
    private static final String SCHEDULER =
            """
            CREATE TABLE scheduled_tasks (
              task_name TEXT, task_instance TEXT, PRIMARY KEY (task_name, task_instance),
              task_data BYTEA, execution_time TIMESTAMPTZ NOT NULL, priority SMALLINT,
              picked BOOLEAN NOT NULL, picked_by TEXT, version BIGINT NOT NULL,
              last_heartbeat TIMESTAMPTZ, last_success TIMESTAMPTZ, last_failure TIMESTAMPTZ,
              consecutive_failures INT);
            CREATE INDEX ON scheduled_tasks (execution_time);
            CREATE INDEX ON scheduled_tasks (last_heartbeat)
            """;

    private final Connection connection;

    ShopTables(Database database) throws SQLException {
        connection = database.connect();
        execute(SCHEDULER);
        for (String table :
                "orders invoices reservations payments shipments entries".split(" ", -1)) {
            execute("CREATE TABLE " + table + COLUMNS);
        }
    }

    /** Removes dead rows, so that no subject pays for the turns before it. */
    void vacuum() throws SQLException {
        execute("VACUUM scheduled_tasks, MPREG_OUTBOX, MPREG_INBOX");
    }

    /** Fails unless each order has one invoice, and each workflow all of its rows. */
    void audit() throws SQLException {
        same("orders", "invoices");
        same("reservations", "payments");
        same("reservations", "shipments");
        requireNone(
                "SELECT number FROM entries GROUP BY number HAVING count(*) % "
                        + Chain.ROWS
                        + " > 0",
                "a chain lacks or repeats a row");
    }

    private void same(String one, String other) throws SQLException {
        String difference = "(SELECT number FROM %s EXCEPT ALL SELECT number FROM %s)";
        requireNone(
                difference.formatted(one, other) + " UNION ALL " + difference.formatted(other, one),
                one + " and " + other + " differ");
    }

    private void requireNone(String numbers, String fault) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(numbers)) {
            if (rows.next()) {
                throw new IllegalStateException(fault + " in number " + rows.getLong(1));
            }
        }
    }

    String version() throws SQLException {
        return connection.getMetaData().getDatabaseProductVersion().split(" ", 2)[0];
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
