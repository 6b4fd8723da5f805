package io.mpreg.api.cdi.outbox;

import io.mpreg.wire.monitor.DatabaseReport.Settings;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/** The sessions of PostgreSQL. Any user learns a blocker's id, but not always more of it. */
final class PostgresqlSessions extends Sessions {

    private static final String BLOCKER =
            """
            SELECT p.pid, COALESCE(host(a.client_addr), ''),
              CASE WHEN a.state LIKE 'idle%' THEN
                CAST(EXTRACT(EPOCH FROM clock_timestamp() - a.state_change) AS BIGINT) ELSE -1 END
            FROM unnest(pg_blocking_pids(CAST(? AS INT))) p(pid)
            LEFT JOIN pg_stat_activity a ON a.pid = p.pid
            ORDER BY a.xact_start""";

    /** These show the values of the session's socket, also those that the system has chosen. */
    private static final String SETTINGS =
            """
            SELECT COALESCE(inet_server_port(), 0),
              MAX(CASE name WHEN 'tcp_keepalives_idle' THEN CAST(setting AS BIGINT) END),
              MAX(CASE name WHEN 'tcp_keepalives_interval' THEN CAST(setting AS BIGINT) END)
                * MAX(CASE name WHEN 'tcp_keepalives_count' THEN CAST(setting AS BIGINT) END),
              MAX(CASE name WHEN 'tcp_user_timeout' THEN CAST(setting AS BIGINT) END)
            FROM pg_settings WHERE name LIKE 'tcp%'""";

    @Override
    Optional<String> id() {
        return Optional.of("pg_backend_pid()");
    }

    @Override
    boolean canRefuseLocks() {
        return true;
    }

    /* The setting ends with the transaction, which a failure or a duplicate aborts. */
    @Override
    boolean withoutWait(Connection connection, String sql, Change change) throws SQLException {
        String own = setLockTimeout(connection, "10ms");
        boolean changed = change.run(sql);
        if (changed) {
            setLockTimeout(connection, own);
        }
        return changed;
    }

    /** Returns the value before. */
    private static String setLockTimeout(Connection connection, String value) throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement(
                        "SELECT current_setting('lock_timeout'), set_config('lock_timeout', ?, true)")) {
            query.setString(1, value);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        }
    }

    @Override
    Optional<Blocker> nextBlocker(Connection connection, long session) throws SQLException {
        return first(connection, BLOCKER, PostgresqlSessions::blocker, session);
    }

    private static Blocker blocker(ResultSet row) throws SQLException {
        long pid = row.getLong(1);
        return pid == 0
                ? Blocker.unknown("a prepared transaction holds it; see pg_prepared_xacts")
                : Blocker.of(
                        pid,
                        row.getString(2),
                        row.getLong(3),
                        "SELECT pg_terminate_backend(" + pid + ")");
    }

    @Override
    Optional<Settings> settings(Connection connection, int port) throws SQLException {
        return first(
                connection,
                SETTINGS,
                row -> {
                    long idle = row.getLong(2);
                    long probes = row.getLong(3);
                    // No keepalive is sent while the client has yet to acknowledge an answer.
                    long unacknowledged = (row.getLong(4) + 999) / 1000;
                    return new Settings(
                            idle <= 0 || probes <= 0 || unacknowledged <= 0
                                    ? 0
                                    : Math.max(idle + probes, unacknowledged),
                            port != 0 && row.getInt(1) != port);
                });
    }
}
