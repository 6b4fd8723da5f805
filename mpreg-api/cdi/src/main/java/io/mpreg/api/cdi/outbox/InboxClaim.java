package io.mpreg.api.cdi.outbox;

import io.mpreg.api.Ulid;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rows of the inbox that one call takes before its method, in the method's transaction.
 *
 * <p>Where a statement of the method can commit them early, they are written <em>unconfirmed</em>,
 * with a mark of this call, and confirmed just before the commit. A later call takes an unconfirmed
 * row over by giving it its own mark. So the message is not skipped, and of two calls only the one
 * whose mark is in the row can commit the rest of its work.
 *
 * <p>On PostgreSQL only the statement {@code COMMIT} can do that. So the rows are final at once,
 * and a call that fails {@linkplain #withdraw withdraws} them if they have committed.
 *
 * <p><b>Threads.</b> Confined to the method's thread.
 */
public final class InboxClaim {

    private final Database database;
    private final InboxTable table;
    private final DatabaseCall call;
    private final long expires;
    private final long mark;
    private final List<InboxKey> messages = new ArrayList<>();
    private final List<InboxTable.Key> rows = new ArrayList<>();
    private boolean tookOver;
    private boolean finished;

    /**
     * Creates a claim without rows.
     *
     * @param serial tells its mark from those of other calls in the same millisecond
     */
    InboxClaim(Database database, InboxTable table, DatabaseCall call, int serial) {
        this.database = database;
        this.table = table;
        this.call = call;
        this.expires = table.nextExpiry();
        this.mark = InboxTable.mark(expires, serial);
    }

    /**
     * Records that a consumer group processes a message.
     *
     * @return false if it has done so before; the transaction must then be rolled back
     */
    public boolean add(InboxKey message) {
        messages.add(message);
        return write(
                writer -> {
                    Optional<InboxTable.Taken> taken = table.take(writer, message, value());
                    taken.ifPresent(
                            row -> {
                                rows.add(row.key());
                                tookOver |= row.existed();
                            });
                    return taken.isPresent() && isNewElsewhere(writer, List.of(message));
                });
    }

    /** Works like {@link #add} for several messages, and returns false if one may be known. */
    public boolean addAll(List<InboxKey> several) {
        messages.addAll(several);
        return write(
                writer -> {
                    rows.addAll(InboxTable.keys(several, writer.dialect()));
                    return table.insertAll(writer, rows, value())
                            && isNewElsewhere(writer, several);
                });
    }

    /** Returns whether no inbox beside {@link StrandedRows} has one of some messages. */
    private boolean isNewElsewhere(RowWriter writer, List<InboxKey> keys) throws SQLException {
        for (InboxKey key : keys) {
            for (String former : database.stranded().inboxesFor(key)) {
                if (InboxTable.contains(writer.connection(), writer.dialect(), former, key)) {
                    return false;
                }
            }
        }
        return true;
    }

    private long value() {
        return needsConfirmation() ? mark : expires;
    }

    /** Returns whether an earlier call has committed one of the rows without confirming it. */
    public boolean followsEarlyCommit() {
        return tookOver;
    }

    /** Returns whether the rows, once they are added, count only after {@link #confirm}. */
    public boolean needsConfirmation() {
        return database.dialect().commitsImplicitly();
    }

    /**
     * Confirms the rows, as the last work of the transaction.
     *
     * @return false if the database has rolled one back, or another call has taken it over; the
     *     transaction must then be rolled back
     */
    public boolean confirm() {
        finished = true;
        return !needsConfirmation()
                || write(writer -> table.change(writer, rows, mark, mark, expires));
    }

    /**
     * Returns whether the database may have final rows of this claim, although its transaction has
     * ended before {@link #confirm}.
     */
    public boolean mayHaveCommittedEarly() {
        return !finished && call.transaction != 0;
    }

    /**
     * Deletes the rows if they have committed early, and returns whether it has. The caller has a
     * new transaction.
     */
    public boolean withdraw() {
        // After a failover, another transaction can have that id, but its rows expire at another
        // time.
        return database.joined(
                connection ->
                        database.dialect().hasCommitted(connection, call.transaction)
                                && table.delete(
                                        new RowWriter(connection, database.dialect()),
                                        rows,
                                        expires,
                                        expires));
    }

    /** Returns the id of its first message. */
    public Ulid message() {
        return messages.getFirst().message();
    }

    /** Returns whether the transaction still has its rows, where they need no confirmation. */
    public boolean exists() {
        return database.joined(
                connection -> table.contains(connection, database.dialect(), messages.getFirst()));
    }

    private boolean write(DatabaseCall.Row change) {
        return call.write(database, change, this::probe);
    }

    /* It runs on another thread after the call, and must not hold one key while it waits for the next. */
    private boolean probe(RowWriter writer) throws SQLException {
        for (InboxKey message : messages) {
            table.take(writer, message, value());
            writer.connection().rollback();
        }
        return true;
    }
}
