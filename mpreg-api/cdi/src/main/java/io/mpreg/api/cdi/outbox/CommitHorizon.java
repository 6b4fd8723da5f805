package io.mpreg.api.cdi.outbox;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The point in the outbox before which no further row can commit. A row gets its {@code SEQ} at the
 * send, and its transaction may last for any time, so the database has to tell: PostgreSQL by its
 * oldest open transaction, and the others by a read of uncommitted rows.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class CommitHorizon {

    private final Database database;
    private final OutboxTable table;

    /** The last row at the previous step. The inserts of lower rows have ended since. */
    private long seen = Long.MIN_VALUE;

    // PostgreSQL: a row, and a transaction that is younger than the writers of all rows up to it.
    private long candidate = Long.MIN_VALUE;
    private long witness;

    private long horizon = Long.MIN_VALUE;

    CommitHorizon(Database database, OutboxTable table) {
        this.database = database;
        this.table = table;
    }

    /** Returns whether a database is known to tell its horizon. */
    static boolean isKnown(Dialect dialect) {
        return switch (dialect) {
            case H2, POSTGRESQL, DERBY, MYSQL -> true;
            case ORACLE, SQL_SERVER, DB2, OTHER -> false;
        };
    }

    /** Moves on, and returns the last row of the table. Steps are at least a second apart. */
    long step() {
        return database.local(
                connection -> {
                    if (database.dialect() != Dialect.POSTGRESQL) {
                        horizon = seen;
                    } else if (number(connection, "txid_snapshot_xmin(txid_current_snapshot())")
                            > witness) {
                        horizon = candidate;
                        witness = number(connection, "txid_current()");
                        candidate = seen;
                    }
                    seen = number(connection, "MAX(SEQ) FROM MPREG_OUTBOX");
                    // An operator may have emptied the table, so that its numbers begin again.
                    candidate = Math.min(candidate, seen);
                    horizon = Math.min(horizon, seen);
                    return seen;
                });
    }

    /** Returns the next rows after one, as far as no other can commit among them. */
    List<OutboxTable.Entry> settledAfter(long sequence, int limit) {
        Span span = new Span(sequence, horizon);
        Database.Work<List<OutboxTable.Entry>> read =
                connection -> table.entries(connection, database.dialect(), span, limit);
        if (database.dialect() == Dialect.POSTGRESQL) {
            return database.local(read);
        }
        List<OutboxTable.Entry> written = database.uncommitted(read);
        List<OutboxTable.Entry> committed = database.local(read);
        Set<Long> visible =
                committed.stream().map(OutboxTable.Entry::sequence).collect(Collectors.toSet());
        long end =
                written.stream()
                        .map(OutboxTable.Entry::sequence)
                        .takeWhile(visible::contains)
                        .reduce(sequence, Math::max);
        return committed.stream().takeWhile(row -> row.sequence() <= end).toList();
    }

    private static long number(Connection connection, String expression) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT " + expression)) {
            return result.next() ? result.getLong(1) : 0;
        }
    }
}
