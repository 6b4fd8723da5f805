package io.mpreg.api.cdi.outbox;

import io.mpreg.api.cdi.outbox.dialect.Dialect;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The statements by which a transaction takes the key of a row of the inbox or of a step. Another
 * transaction may have that key, and its server may be silent, so each waits only briefly.
 *
 * @param waitSeconds the longest wait; 0 for none, where the database can do that
 * @param returning the values that an insert returns; null for none
 */
record RowWriter(
        Connection connection, Dialect dialect, int waitSeconds, @Nullable Returning returning) {

    /** Long enough for a transaction that is committing. */
    static final int WAIT_SECONDS = 3;

    /** Sets the parameters of a statement. */
    @FunctionalInterface
    interface Values {
        void bind(PreparedStatement statement) throws SQLException;
    }

    /** Expressions that travel with an insert, and so cost no statement of their own. */
    record Returning(String expressions, Dialect.Reader<?> reader) {}

    /** Creates a writer that asks the database nothing about sessions. */
    RowWriter(Connection connection, Dialect dialect) {
        this(connection, dialect, WAIT_SECONDS, null);
    }

    /** Inserts a row, and returns false if its key is taken. */
    boolean insert(String sql, Values values) throws SQLException {
        return insert(sql, values, false);
    }

    /** Works like {@link #insert}, and also returns false if the statement's query has no row. */
    boolean insertSelected(String sql, Values values) throws SQLException {
        return insert(sql, values, true);
    }

    private boolean insert(String sql, Values values, boolean counts) throws SQLException {
        return run(
                returning == null ? sql : sql + " RETURNING " + returning.expressions,
                statement -> {
                    values.bind(statement);
                    if (statement.execute() && returning != null) {
                        try (ResultSet row = statement.getResultSet()) {
                            if (!row.next()) {
                                return !counts;
                            }
                            returning.reader.read(row);
                            return true;
                        }
                    }
                    return !counts || statement.getUpdateCount() > 0;
                });
    }

    /** Inserts rows, and returns false if one of their keys is taken. */
    boolean insertAll(String sql, List<Values> rows) throws SQLException {
        int alone = refusesLocks() ? rows.size() : returning != null ? 1 : 0;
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

    /**
     * Runs changes that have one text, and returns whether each has found a number of rows. The
     * first runs alone, because a driver need not count the rows of a batch.
     */
    boolean changeEach(List<Sql> changes, int rows) throws SQLException {
        return run(
                changes.getFirst().text(),
                statement -> {
                    changes.getFirst().bind(statement);
                    if (OutboxTable.counted(statement) != rows) {
                        return false;
                    }
                    for (Sql change : changes.subList(1, changes.size())) {
                        change.bind(statement);
                        statement.addBatch();
                    }
                    return changes.size() == 1
                            || IntStream.of(statement.executeBatch())
                                    .allMatch(
                                            count ->
                                                    count == rows
                                                            || count == Statement.SUCCESS_NO_INFO);
                });
    }

    @FunctionalInterface
    private interface Execution {
        boolean of(PreparedStatement statement) throws SQLException;
    }

    private boolean refusesLocks() {
        return waitSeconds == 0 && dialect.canRefuseLocks();
    }

    private boolean run(String sql, Execution execution) throws SQLException {
        // Without a timeout, so that a database that is merely slow gets its work done.
        return refusesLocks()
                ? dialect.withoutWait(connection, sql, text -> run(text, 0, execution))
                : run(sql, waitSeconds == 0 ? WAIT_SECONDS : waitSeconds, execution);
    }

    private boolean run(String sql, int seconds, Execution execution) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            if (seconds > 0) {
                dialect.limitTime(statement, seconds);
            }
            return execution.of(statement);
        } catch (SQLException e) {
            // After a batch, some drivers give the cause only as the next exception.
            for (SQLException one = e; one != null; one = one.getNextException()) {
                if (dialect.isDuplicateKey(one)) {
                    return false;
                }
            }
            throw e;
        }
    }
}
