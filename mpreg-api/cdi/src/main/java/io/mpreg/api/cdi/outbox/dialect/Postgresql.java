package io.mpreg.api.cdi.outbox.dialect;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The dialect of PostgreSQL. Any user learns a blocker's id, but not always more of it. */
final class Postgresql extends Dialect {

    private static final String ACTIVE_TRANSACTION = "25001";

    private static final String LIMIT_SILENCE =
            "SELECT set_config('idle_in_transaction_session_timeout', COALESCE(NULLIF(current_setting('idle_in_transaction_session_timeout'), '0'), ?), true)";

    private static final String BLOCKER =
            """
            SELECT p.pid, COALESCE(host(a.client_addr), ''),
              CASE WHEN a.state LIKE 'idle%' THEN
                CAST(EXTRACT(EPOCH FROM clock_timestamp() - a.state_change) AS BIGINT) ELSE -1 END
            FROM unnest(pg_blocking_pids(CAST(? AS INT))) p(pid)
            LEFT JOIN pg_stat_activity a ON a.pid = p.pid
            ORDER BY a.xact_start""";

    /** These show the values of the session's socket, also those that the system has chosen. */
    private static final String KEEPALIVES =
            "SELECT name, setting FROM pg_settings WHERE name LIKE 'tcp%'";

    /**
     * Counts those that stream, and those whose slot waits for them. Any user sees these columns.
     * Backups and logical subscribers stream too, but do not take over.
     */
    private static final String STANDBYS =
            """
            SELECT (SELECT COUNT(*) FROM pg_stat_replication r
                WHERE application_name NOT IN ('pg_basebackup', 'pg_receivewal', 'barman_receive_wal', 'barman_streaming_backup')
                AND NOT EXISTS (SELECT 1 FROM pg_replication_slots WHERE active_pid = r.pid AND slot_type = 'logical'))
              + (SELECT COUNT(*) FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT active)""";

    Postgresql() {
        super("postgresql");
    }

    @Override
    public boolean looksWhileInserting(int isolation) {
        return isolation == Connection.TRANSACTION_READ_COMMITTED;
    }

    @Override
    boolean isTested() {
        return true;
    }

    @Override
    public boolean canStore(String text) {
        return text.indexOf('\0') < 0;
    }

    @Override
    public String unforced() {
        return "(SELECT set_config('synchronous_commit', 'off', true)) IS NOT NULL AND ";
    }

    /* With a join or a plain EXPIRES, old statistics can make it read all expired rows. */
    @Override
    public Optional<String> deleteExpired(String inbox, int rows) {
        return Optional.of(
                "DELETE FROM %1$s WHERE EXPIRES + 0 <= ? AND ID = ANY (ARRAY(SELECT ID FROM %1$s WHERE EXPIRES <= ? ORDER BY EXPIRES%2$s))"
                        .formatted(inbox, limit(rows)));
    }

    /* The driver quotes the name. */
    @Override
    public String generatedKey(String column) {
        return column.toLowerCase(Locale.ROOT);
    }

    /* A procedure that commits fails within a transaction. */
    @Override
    public boolean commitsImplicitly() {
        return false;
    }

    @Override
    public boolean survivesFailure() {
        return false;
    }

    @Override
    public boolean abortsAtFailure() {
        return true;
    }

    /* JDBC sets the level of the session, which a pooler such as PgBouncer gives to other clients. */
    @Override
    public boolean isolatesByTransaction() {
        return true;
    }

    @Override
    public boolean lowerIsolation(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
            return true;
        } catch (SQLException e) {
            if (!hasState(e, ACTIVE_TRANSACTION)) {
                throw e;
            }
            // The driver or the pool has run a statement first. The higher level only
            // makes competing relays try again, because reads block nobody.
            connection.rollback();
            return false;
        }
    }

    @Override
    public void limitSilence(Connection connection, long millis) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET LOCAL idle_in_transaction_session_timeout = " + millis);
        }
    }

    @Override
    public void limitSilenceByDefault(Connection connection, long millis) throws SQLException {
        try (PreparedStatement limit = connection.prepareStatement(LIMIT_SILENCE)) {
            limit.setString(1, String.valueOf(Math.min(Integer.MAX_VALUE, millis)));
            limit.execute();
        }
    }

    @Override
    boolean isLockTimeout(SQLException failure) {
        return hasState(failure, "55P03");
    }

    @Override
    boolean isCancelled(SQLException failure) {
        return hasState(failure, "57014");
    }

    @Override
    public Optional<String> sessionId() {
        return Optional.of("pg_backend_pid()");
    }

    /* Other databases that speak its protocol lack these functions. */
    @Override
    public Optional<String> transactionId(Connection connection) {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT txid_status(txid_current_if_assigned())");
            return Optional.of("txid_current()");
        } catch (SQLException e) {
            return Optional.empty();
        }
    }

    @Override
    public boolean hasCommitted(Connection connection, long transaction) throws SQLException {
        return first(
                        connection,
                        "SELECT txid_status(?)",
                        row -> "committed".equals(row.getString(1)),
                        transaction)
                .orElse(false);
    }

    @Override
    public boolean canRefuseLocks() {
        return true;
    }

    /* The setting ends with the transaction, which a failure or a duplicate aborts. */
    @Override
    public boolean withoutWait(Connection connection, String sql, Change change)
            throws SQLException {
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
        return first(connection, BLOCKER, Postgresql::blockerOf, session);
    }

    private static Blocker blockerOf(ResultSet row) throws SQLException {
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
    void checkDurability(Inspection in) throws SQLException {
        if (setting(in, "fsync").equals("off")) {
            in.notDurable("fsync is off", "Set fsync=on in postgresql.conf, and reload it");
        }
        if (setting(in, "synchronous_commit").equals("off")) {
            in.notDurable("synchronous_commit is off", commitRemedy(in));
        }
        for (String table : in.tables()) {
            if (in.text("SELECT relpersistence FROM pg_class WHERE oid = to_regclass(?)", table)
                    .equals("u")) {
                in.notDurable(table + " is unlogged", "Run ALTER TABLE " + table + " SET LOGGED");
            }
        }
        in.durable();
    }

    private static String commitRemedy(Inspection in) throws SQLException {
        String place =
                switch (in.text(
                        "SELECT source FROM pg_settings WHERE name = 'synchronous_commit'")) {
                    case "user", "database user", "global" ->
                            "with ALTER ROLE, and renew the pool's connections";
                    case "database" -> "with ALTER DATABASE, and renew the pool's connections";
                    case "client", "session" -> "in the data source's options or first statements";
                    default -> "in postgresql.conf, and reload it";
                };
        return "Set synchronous_commit=on " + place;
    }

    @Override
    void checkReplication(Inspection in) throws SQLException {
        String names = setting(in, "synchronous_standby_names");
        String commit = setting(in, "synchronous_commit");
        if (in.row("SELECT 1 WHERE pg_is_in_recovery()", row -> true).isPresent()) {
            in.readReplica();
        } else if (names.isEmpty()) {
            if (in.number(STANDBYS) > 0) {
                in.standbyMayLag(
                        "it has a standby or a slot for one, and synchronous_standby_names is empty",
                        "Name each standby that may be promoted there, and drop unused slots");
            }
            in.noStandby();
        } else if (commit.equals("off") || commit.equals("local")) {
            in.standbyMayLag(
                    "with synchronous_commit=" + commit + ", it waits for no standby",
                    commitRemedy(in));
        } else {
            in.fine(
                    "the database's commits wait for the standbys "
                            + names
                            + "; promote only one that is in step");
        }
    }

    private static String setting(Inspection in, String name) throws SQLException {
        return in.text("SELECT current_setting(?)", name);
    }

    @Override
    void checkKeepalive(Inspection in) throws SQLException {
        Map<String, String> tcp = in.settings(KEEPALIVES);
        ToLongFunction<String> value = name -> Long.parseLong(tcp.getOrDefault(name, "0"));
        long idle = value.applyAsLong("tcp_keepalives_idle");
        long probes =
                value.applyAsLong("tcp_keepalives_interval")
                        * value.applyAsLong("tcp_keepalives_count");
        // No keepalive is sent while the client has yet to acknowledge an answer.
        long unacknowledged = Math.ceilDiv(value.applyAsLong("tcp_user_timeout"), 1000);
        in.endsSilentSessions(
                idle <= 0 || probes <= 0 || unacknowledged <= 0
                        ? 0
                        : Math.max(idle + probes, unacknowledged),
                "Set tcp_keepalives_idle=10, tcp_keepalives_interval=5, tcp_keepalives_count=3 and tcp_user_timeout=25000 in postgresql.conf, and reload it");
    }

    @Override
    void checkReaders(Inspection in) {
        in.readersPass();
    }

    @Override
    Optional<Long> port(Inspection in) throws SQLException {
        return Optional.of(in.number("SELECT COALESCE(inet_server_port(), 0)"));
    }
}
