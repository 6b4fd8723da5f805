package io.mpreg.api.cdi.outbox;

import io.mpreg.api.cdi.outbox.dialect.Dialect;
import io.mpreg.wire.Millis;
import io.mpreg.wire.rpc.WorkflowPositions;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The table {@code MPREG_STEP}, with the first outcome of each step. {@code DUE} is the time at
 * which {@link StepSweep} next asks about the row's workflow, and {@code ENDED} whether it last
 * found the row finished. The row's round is in {@code OUTCOME}.
 *
 * @param retention the time for which a row outlasts its round or workflow, so that late tries
 *     still lose
 */
record StepTable(String application, InstantSource clock, Duration retention) {

    static final String COLUMNS = "ID, APPLICATION, WORKFLOW, ENDED, DUE, OUTCOME";
    static final int BATCH_ROWS = WorkflowPositions.MAX_IDS;

    /**
     * The application in the rows of other clusters' workflows. No sweep takes them, because this
     * cluster would call any such workflow ended.
     */
    private static final String FOREIGN = "mpreg.federation";

    private static final int WORKFLOW_LENGTH = 1_500;
    private static final Duration BETWEEN_QUESTIONS = Duration.ofDays(1);

    /** A row whose workflow is to be asked about. */
    record DueRow(String id, String workflow, boolean ended, long due) {}

    /** Returns the outcome in the table of steps that has a name. */
    Optional<StepOutcome> find(Connection connection, Dialect dialect, String table, StepKey key)
            throws SQLException {
        return column(connection, dialect, table, key.id()).map(StepOutcome::read);
    }

    /** Returns the round of a row; 0 if it has none, or is gone. */
    int round(Connection connection, Dialect dialect, DueRow row) throws SQLException {
        return column(connection, dialect, TableSetup.STEP, row.id())
                .map(StepOutcome::readRound)
                .orElse(0);
    }

    private static Optional<byte[]> column(
            Connection connection, Dialect dialect, String table, String id) throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement("SELECT OUTCOME FROM " + table + " WHERE ID = ?")) {
            dialect.limitTime(query);
            query.setString(1, id);
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? Optional.of(row.getBytes(1)) : Optional.empty();
            }
        }
    }

    /** Inserts a row, and returns false if its key is taken. */
    boolean insert(RowWriter writer, StepKey key, StepOutcome outcome) throws SQLException {
        return writer.insert(
                "INSERT INTO MPREG_STEP (" + COLUMNS + ") VALUES (?, ?, ?, 0, ?, ?)",
                insert -> bind(insert, key, outcome));
    }

    /** Inserts a void row, unless the table has another key. Returns whether it has done so. */
    boolean insertUnless(RowWriter writer, StepKey key, StepKey other) throws SQLException {
        return writer.insertSelected(
                "INSERT INTO MPREG_STEP ("
                        + COLUMNS
                        + ") SELECT ?, ?, ?, 0, ?, ? WHERE NOT EXISTS (SELECT 1 FROM MPREG_STEP WHERE ID = ?)",
                insert -> {
                    bind(insert, key, StepOutcome.VOID);
                    insert.setString(6, other.id());
                });
    }

    private void bind(PreparedStatement insert, StepKey key, StepOutcome outcome)
            throws SQLException {
        // An id that the column's character set had changed would look like that of an ended
        // workflow.
        String workflow = URLEncoder.encode(key.workflow(), StandardCharsets.UTF_8);
        insert.setString(1, key.id());
        insert.setString(2, key.foreign() ? FOREIGN : application);
        // Only an id from another cluster is too long, and nobody asks about those.
        insert.setString(3, workflow.length() <= WORKFLOW_LENGTH ? workflow : key.id());
        insert.setLong(4, nextDue(false));
        insert.setBytes(5, outcome.write(key.round()));
    }

    /**
     * Gives a row another key and its outcome. Returns false if that key is taken, or the row is
     * gone.
     */
    boolean rekey(RowWriter writer, StepKey from, StepKey to, StepOutcome outcome)
            throws SQLException {
        return writer.update(
                "UPDATE MPREG_STEP SET ID = ?, OUTCOME = ? WHERE ID = ?",
                update -> {
                    update.setString(1, to.id());
                    update.setBytes(2, outcome.write(to.round()));
                    update.setString(3, from.id());
                });
    }

    private long nextDue(boolean ended) {
        return clock.millis()
                + Millis.of(
                        ended || retention.compareTo(BETWEEN_QUESTIONS) < 0
                                ? retention
                                : BETWEEN_QUESTIONS);
    }

    /** Returns a batch of the rows that are due; empty if the table cannot be used. */
    Optional<List<DueRow>> due(Connection connection, Dialect dialect) throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement(
                        "SELECT ID, WORKFLOW, ENDED, DUE FROM MPREG_STEP WHERE APPLICATION = ? AND DUE <= ? ORDER BY DUE"
                                + dialect.limit(BATCH_ROWS))) {
            dialect.limitTime(query);
            query.setMaxRows(BATCH_ROWS);
            query.setString(1, application);
            query.setLong(2, clock.millis());
            List<DueRow> all = new ArrayList<>();
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    all.add(
                            new DueRow(
                                    rows.getString(1),
                                    URLDecoder.decode(rows.getString(2), StandardCharsets.UTF_8),
                                    rows.getInt(3) != 0,
                                    rows.getLong(4)));
                }
            }
            // Servers that sweep at the same time take the locks in one order.
            all.sort(Comparator.comparing(DueRow::id));
            return Optional.of(all);
        } catch (SQLException e) {
            if (!dialect.isSchemaError(e)) {
                throw e;
            }
            connection.rollback();
            return Optional.empty();
        }
    }

    /**
     * Deletes the rows that are found finished for the second time, and puts the others off.
     *
     * @return whether more rows may be due
     */
    boolean sweep(Connection connection, Dialect dialect, List<DueRow> rows, Set<DueRow> finished)
            throws SQLException {
        try (PreparedStatement delete =
                        connection.prepareStatement(
                                "DELETE FROM MPREG_STEP WHERE ID = ? AND DUE = ?");
                PreparedStatement update =
                        connection.prepareStatement(
                                "UPDATE MPREG_STEP SET ENDED = ?, DUE = ? WHERE ID = ? AND DUE = ?")) {
            dialect.limitTime(delete);
            dialect.limitTime(update);
            for (DueRow row : rows) {
                boolean over = finished.contains(row);
                if (over && row.ended()) {
                    OutboxTable.bind(delete, List.of(row.id(), row.due()));
                    delete.addBatch();
                } else {
                    OutboxTable.bind(
                            update, List.of(over ? 1L : 0L, nextDue(over), row.id(), row.due()));
                    update.addBatch();
                }
            }
            delete.executeBatch();
            update.executeBatch();
        }
        return rows.size() == BATCH_ROWS;
    }
}
