package io.mpreg.api.cdi.outbox;

import io.mpreg.wire.monitor.DatabaseReport.Settings;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The SQL by which a database tells of its sessions and their locks. This base class stands for a
 * database that tells nothing.
 *
 * <p><b>Threads.</b> Immutable.
 */
sealed class Sessions permits PostgresqlSessions, MariadbSessions {

    static final Sessions UNKNOWN = new Sessions();

    /** The releases from 10.5 on, which have {@code INSERT ... RETURNING}. */
    private static final Pattern MARIADB =
            Pattern.compile("(5\\.5\\.5-)?(10\\.([5-9]|\\d\\d)|1[1-9]|[2-9]\\d)\\..*MariaDB.*");

    /** The longest chain of sessions that wait for each other. */
    private static final int MAX_CHAIN = 16;

    /**
     * The session for which another one waits.
     *
     * @param session 0 if the database does not tell
     * @param description the session, or the reason why it is unknown
     * @param remedy the statement that ends it; empty if there is none
     */
    record Blocker(long session, String description, String remedy) {

        static Blocker unknown(String reason) {
            return new Blocker(0, reason, "");
        }

        /**
         * Describes a session.
         *
         * @param client its address; empty if it is hidden
         * @param idleSeconds the time since its last statement; -1 if it runs one, or is hidden
         */
        static Blocker of(long session, String client, long idleSeconds, String remedy) {
            return new Blocker(
                    session,
                    "session "
                            + session
                            + (client.isEmpty() ? "" : " from " + client)
                            + (idleSeconds < 0 ? "" : ", idle for " + idleSeconds + " s"),
                    remedy);
        }
    }

    static Sessions of(Connection connection, Dialect dialect) throws SQLException {
        DatabaseMetaData database = connection.getMetaData();
        if (dialect == Dialect.POSTGRESQL) {
            return new PostgresqlSessions();
        }
        return dialect == Dialect.MYSQL
                        && MARIADB.matcher(database.getDatabaseProductVersion()).matches()
                ? new MariadbSessions()
                : UNKNOWN;
    }

    /** Returns the expression for the id of the session that evaluates it. */
    Optional<String> id() {
        return Optional.empty();
    }

    /** Returns whether it has {@link #withoutWait}. */
    boolean canRefuseLocks() {
        return false;
    }

    /** A statement that is run with the text that it gets. */
    @FunctionalInterface
    interface Change {
        boolean run(String sql) throws SQLException;
    }

    /** Runs a change of an open transaction so that it fails at a lock at once. */
    boolean withoutWait(Connection connection, String sql, Change change) throws SQLException {
        return change.run(sql);
    }

    /** Returns the session for which one waits directly; empty if it is not known to wait. */
    Optional<Blocker> nextBlocker(Connection connection, long session) throws SQLException {
        return Optional.empty();
    }

    /** Returns what to say of a blocker that it has not named. */
    Blocker unnamed() {
        return Blocker.unknown("the database has not named its holder");
    }

    /**
     * Returns the settings, if it tells them.
     *
     * @param port that of the data source's address; 0 if it is unknown
     */
    Optional<Settings> settings(Connection connection, int port) throws SQLException {
        return Optional.empty();
    }

    /** Returns the id of a connection's session; 0 if the database does not tell. */
    final long idOf(Connection connection) throws SQLException {
        if (id().isEmpty()) {
            return 0;
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT " + id().get())) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    /** Returns the session at the head of the line in which one waits; empty if it does not. */
    final Optional<Blocker> blocker(Connection connection, long session) throws SQLException {
        Optional<Blocker> head = nextBlocker(connection, session);
        for (int i = 0; i < MAX_CHAIN && head.isPresent() && head.get().session() != 0; i++) {
            Optional<Blocker> further = nextBlocker(connection, head.get().session());
            if (further.isEmpty() || further.get().session() == 0) {
                break;
            }
            head = further;
        }
        return head;
    }

    /** Returns the first row of a query, whose parameters are numbers. */
    static <T> Optional<T> first(
            Connection connection, String sql, Sql.Reader<T> reader, long... values)
            throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setQueryTimeout(InboxTable.STATEMENT_TIMEOUT_S);
            for (int i = 0; i < values.length; i++) {
                query.setLong(i + 1, values[i]);
            }
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? Optional.of(reader.read(row)) : Optional.empty();
            }
        }
    }
}
