package io.mpreg.api.cdi.outbox;

import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Millis;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table {@code MPREG_OUTBOX}, as one application on one server sees it.
 *
 * @param owner the writer of new rows
 * @param clock the wall clock
 * @param takeover the age at which rows of the same application or origin count as its own
 */
record OutboxTable(RowOwner owner, InstantSource clock, Duration takeover) {

    private static final int BATCH_ROWS = 200;
    private static final int BATCH_BYTES = 256 * 1024;
    private static final int FETCH_ROWS = 25;
    private static final int NAME_LENGTH = 255;
    private static final int REFUSAL_LENGTH = 1000;

    /** A committed operation in its stored form. */
    @SuppressWarnings("ArrayRecordComponent") // rows are never compared
    record Row(long sequence, String destination, Identity caller, byte[] body) {}

    static String fitName(String name) {
        return fit(name, NAME_LENGTH);
    }

    private static String fit(String text, int length) {
        return text.substring(0, Math.min(length, text.length())).replace('\0', ' ');
    }

    int insert(Connection connection, Identity caller, DeferredOperation operation)
            throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement(
                        "INSERT INTO MPREG_OUTBOX (ID, APPLICATION, ORIGIN, DESTINATION, CREATED, BODY, CALLER) VALUES (?, ?, ?, ?, ?, ?, ?)")) {
            insert.setString(1, operation.id().toString());
            insert.setString(2, owner.application());
            insert.setString(3, owner.origin());
            insert.setString(
                    4,
                    fitName(
                            operation.kind()
                                    + (operation instanceof DeferredOperation.Call
                                            ? ""
                                            : " " + operation.target())));
            insert.setLong(5, clock.millis());
            insert.setBytes(6, operation.toBytes());
            insert.setString(7, caller.isNone() ? null : write(caller));
            return insert.executeUpdate();
        }
    }

    /** Returns the oldest rows that are due, except those for the held destinations. */
    List<Row> due(Connection connection, Dialect dialect, Set<String> held) throws SQLException {
        String sql =
                "SELECT SEQ, DESTINATION, CALLER, BODY FROM MPREG_OUTBOX WHERE REFUSAL IS NULL AND (APPLICATION = ? AND ORIGIN = ? OR (APPLICATION = ? OR ORIGIN = ?) AND CREATED < ?)"
                        + (held.isEmpty()
                                ? ""
                                : " AND DESTINATION NOT IN (?"
                                        + ", ?".repeat(held.size() - 1)
                                        + ")")
                        + " ORDER BY SEQ"
                        + dialect.limit(BATCH_ROWS);
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            int index = 1;
            for (String name :
                    List.of(
                            owner.application(),
                            owner.origin(),
                            owner.application(),
                            owner.origin())) {
                query.setString(index++, name);
            }
            query.setLong(index++, clock.millis() - Millis.of(takeover));
            for (String destination : held) {
                query.setString(index++, destination);
            }
            query.setMaxRows(BATCH_ROWS);
            query.setFetchSize(FETCH_ROWS);
            try (ResultSet result = query.executeQuery()) {
                List<Row> rows = new ArrayList<>();
                long bytes = 0;
                while (bytes < BATCH_BYTES && result.next()) {
                    Row row =
                            new Row(
                                    result.getLong(1),
                                    result.getString(2),
                                    read(result.getString(3)),
                                    result.getBytes(4));
                    rows.add(row);
                    bytes += row.body().length;
                }
                return rows;
            }
        }
    }

    /**
     * Locks rows until the transaction ends, and returns those that no other relay has finished.
     * Waiting for locked rows keeps their order, which skipping them would not.
     */
    List<Row> lock(Connection connection, List<Row> rows) throws SQLException {
        int[] counts =
                forEach(
                        connection,
                        "UPDATE MPREG_OUTBOX SET ATTEMPTS = ATTEMPTS + 1 WHERE SEQ = ? AND REFUSAL IS NULL",
                        rows);
        return IntStream.range(0, counts.length)
                .filter(i -> counts[i] != 0)
                .mapToObj(rows::get)
                .toList();
    }

    void delete(Connection connection, List<Row> rows) throws SQLException {
        forEach(connection, "DELETE FROM MPREG_OUTBOX WHERE SEQ = ?", rows);
    }

    /** Sets a row aside until an operator clears its refusal or deletes it. */
    void refuse(Connection connection, Row row, String reason) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE MPREG_OUTBOX SET REFUSAL = ? WHERE SEQ = ?")) {
            update.setString(1, fit(reason, REFUSAL_LENGTH));
            update.setLong(2, row.sequence());
            update.executeUpdate();
        }
    }

    /**
     * Counts the rows of any writer that are refused, or that nobody has relayed in twice the
     * takeover time.
     */
    long countStuck(Connection connection) throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement(
                        "SELECT COUNT(*) FROM MPREG_OUTBOX WHERE REFUSAL IS NOT NULL OR CREATED < ?")) {
            query.setLong(1, clock.millis() - 2 * Millis.of(takeover));
            try (ResultSet result = query.executeQuery()) {
                return result.next() ? result.getLong(1) : 0;
            }
        }
    }

    private static int[] forEach(Connection connection, String sql, List<Row> rows)
            throws SQLException {
        if (rows.isEmpty()) {
            return new int[0];
        }
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (Row row : rows) {
                statement.setLong(1, row.sequence());
                statement.addBatch();
            }
            return statement.executeBatch();
        }
    }

    /** Returns the user and the roles, one on each line. */
    private static String write(Identity caller) {
        return Stream.concat(Stream.of(caller.user()), caller.roles().stream())
                .map(name -> name.replace("%", "%25").replace("\n", "%0A"))
                .collect(Collectors.joining("\n"));
    }

    private static Identity read(@Nullable String caller) {
        if (caller == null) {
            return Identity.NONE;
        }
        List<String> names =
                Stream.of(caller.split("\n", -1))
                        .map(name -> name.replace("%0A", "\n").replace("%25", "%"))
                        .toList();
        return new Identity(names.get(0), Set.copyOf(names.subList(1, names.size())));
    }
}
