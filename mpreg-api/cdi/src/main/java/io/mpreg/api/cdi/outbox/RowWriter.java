package io.mpreg.api.cdi.outbox;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The statements by which a transaction takes the key of a row of the inbox or of a step. Another
 * transaction may have that key, and its server may be silent, so each waits only briefly.
 *
 * @param waitSeconds the longest wait; 0 for none, where the database can do that
 * @param session gets the id of the transaction's session, where an insert can return it
 */
record RowWriter(
        Connection connection,
        Dialect dialect,
        Sessions sessions,
        int waitSeconds,
        LongConsumer session) {

    /** Long enough for a transaction that is committing. */
    static final int WAIT_SECONDS = 3;

    /** Sets the parameters of a statement. */
    @FunctionalInterface
    interface Values {
        void bind(PreparedStatement statement) throws SQLException;
    }

    /** Creates a writer that asks the database nothing about sessions. */
    RowWriter(Connection connection, Dialect dialect) {
        this(connection, dialect, Sessions.UNKNOWN, WAIT_SECONDS, any -> {});
    }

    /** Inserts a row, and returns false if its key is taken. */
    boolean insert(String sql, Values values) throws SQLException {
        return run(
                sessions.id().map(id -> sql + " RETURNING " + id).orElse(sql),
                statement -> {
                    values.bind(statement);
                    if (statement.execute()) {
                        try (ResultSet row = statement.getResultSet()) {
                            session.accept(row.next() ? row.getLong(1) : 0);
                        }
                    }
                    return true;
                });
    }

    /** Inserts rows, and returns false if one of their keys is taken. */
    boolean insertAll(String sql, List<Values> rows) throws SQLException {
        int alone = refusesLocks() ? rows.size() : sessions.id().isPresent() ? 1 : 0;
        for (Values row : rows.subList(0, alone)) {
            if (!insert(sql, row)) {
                return false;
            }
        }
        return alone == rows.size()
                || run(
                        sql,
                        statement -> {
                            for (Values row : rows.subList(alone, rows.size())) {
                                row.bind(statement);
                                statement.addBatch();
                            }
                            statement.executeBatch();
                            return true;
                        });
    }

    /** Changes a row, and returns false if there is none, or its new key is taken. */
    boolean update(String sql, Values values) throws SQLException {
        return run(
                sql,
                statement -> {
                    values.bind(statement);
                    return statement.executeUpdate() != 0;
                });
    }

    @FunctionalInterface
    private interface Execution {
        boolean of(PreparedStatement statement) throws SQLException;
    }

    private boolean refusesLocks() {
        return waitSeconds == 0 && sessions.canRefuseLocks();
    }

    private boolean run(String sql, Execution execution) throws SQLException {
        // Without a timeout, so that a database that is merely slow gets its work done.
        return refusesLocks()
                ? sessions.withoutWait(connection, sql, text -> run(text, 0, execution))
                : run(sql, waitSeconds == 0 ? WAIT_SECONDS : waitSeconds, execution);
    }

    private boolean run(String sql, int seconds, Execution execution) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            if (seconds > 0) {
                InboxTable.limitTime(statement, dialect, seconds);
            }
            return execution.of(statement);
        } catch (SQLException e) {
            // After a batch, some drivers give the cause only as the next exception.
            for (SQLException one = e; one != null; one = one.getNextException()) {
                if (SqlErrors.isDuplicateKey(one, dialect)) {
                    return false;
                }
            }
            throw e;
        }
    }
}
