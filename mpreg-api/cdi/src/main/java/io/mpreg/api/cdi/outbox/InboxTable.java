package io.mpreg.api.cdi.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.api.Headers;
import io.mpreg.api.cdi.outbox.dialect.Dialect;
import io.mpreg.api.queue.Delivery;
import io.mpreg.wire.Millis;
import io.mpreg.wire.Sha256;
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
import java.util.function.Function;

/**
 * The table {@code MPREG_INBOX}, with the messages that each consumer group has processed.
 *
 * <p>{@code RECEIVER} holds the names of queue and group. It holds their digest instead if they do
 * not fit, or if the column's collation takes them for another group's that has the same message.
 * For a stream, the queue's name is followed by {@code #} and the group's epoch, so that a group
 * which was moved back processes its messages again. A redriven dead letter counts for the epoch in
 * which it died.
 *
 * <p>{@code EXPIRES} is a time, or the {@linkplain #mark mark} of an {@link InboxClaim} that is not
 * confirmed yet.
 *
 * @param clock the wall clock
 * @param retention the time for which a row is kept
 */
record InboxTable(InstantSource clock, Duration retention) {

    private static final int RECEIVER_LENGTH = 512;
    private static final int BATCH_ROWS = 500;
    private static final String INSERT =
            "INSERT INTO MPREG_INBOX (ID, RECEIVER, EXPIRES) VALUES (?, ?, ?)";
    private static final Comparator<Key> ORDER =
            Comparator.comparing(Key::id).thenComparing(Key::receiver);

    /** The lowest mark. Releases before 0.6 take a mark for a time that never comes. */
    static final long UNCONFIRMED = 1L << 62;

    private static final int SERIAL_BITS = 16;

    /** The primary key of a row. */
    record Key(String id, String receiver) {}

    /**
     * A row that a transaction has taken.
     *
     * @param existed whether it was there, unconfirmed
     */
    record Taken(Key key, boolean existed) {}

    /** Returns the time at which a row expires that is written now. */
    long nextExpiry() {
        return clock.millis() + Millis.of(retention);
    }

    /** Returns the {@code EXPIRES} of an unconfirmed row. Marks ascend with their times. */
    static long mark(long expires, int serial) {
        return UNCONFIRMED | (expires << SERIAL_BITS) | (serial & ((1 << SERIAL_BITS) - 1));
    }

    /** Records a message as processed, and returns false if it has a row. */
    boolean insert(RowWriter writer, InboxKey message) throws SQLException {
        return take(writer, message, nextExpiry()).isPresent();
    }

    /**
     * Takes the row of a message. That waits for another transaction that has taken the same one.
     *
     * @param value a time, or a mark, which also replaces another mark
     * @return empty if the group has processed the message already
     */
    Optional<Taken> take(RowWriter writer, InboxKey message, long value) throws SQLException {
        String id = message.message().toString();
        String receiver = receiver(message.source(), message.group());
        if (fits(receiver, writer.dialect())) {
            Key key = new Key(id, receiver);
            if (writer.insert(INSERT, row(key, value))) {
                return Optional.of(new Taken(key, false));
            }
            // PostgreSQL allows no query now, and needs none: it compares texts exactly.
            if (!writer.dialect().survivesFailure()
                    || !isTakenByAnother(writer.connection(), key)) {
                return takeOver(writer, key, value);
            }
            // The other group's row leads to the digest, so it must last as long.
            extend(writer, key, nextExpiry());
        }
        Key key = new Key(id, digest(receiver));
        return writer.insert(INSERT, row(key, value))
                ? Optional.of(new Taken(key, false))
                : takeOver(writer, key, value);
    }

    private Optional<Taken> takeOver(RowWriter writer, Key key, long value) throws SQLException {
        try {
            return value >= UNCONFIRMED
                            && change(writer, List.of(key), UNCONFIRMED, Long.MAX_VALUE, value)
                    ? Optional.of(new Taken(key, true))
                    : Optional.empty();
        } catch (SQLException e) {
            // An unknown database may be like PostgreSQL, and have aborted at the duplicate key.
            if (writer.dialect().survivesFailure()
                    || !String.valueOf(e.getSQLState()).startsWith("25")) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /**
     * Gives rows another {@code EXPIRES}.
     *
     * @return false if that of one is outside a range; the transaction must then be rolled back
     */
    boolean change(RowWriter writer, List<Key> keys, long from, long to, long value)
            throws SQLException {
        Dialect dialect = writer.dialect();
        String update = dialect.updateByKey(TableSetup.INBOX) + " SET EXPIRES = ?";
        try {
            return changesAll(
                    writer, keys, some -> where(new Sql(dialect, update, value), some, from, to));
        } catch (SQLException e) {
            if (!dialect.isSchemaError(e)) {
                throw e;
            }
        }
        // Releases before 0.6 have not needed the right to update this table.
        return delete(writer, keys, from, to) && insertAll(writer, keys, value);
    }

    /** Deletes rows, and returns false if the {@code EXPIRES} of one is outside a range. */
    boolean delete(RowWriter writer, List<Key> keys, long from, long to) throws SQLException {
        String delete = writer.dialect().deleteByKey(TableSetup.INBOX);
        return changesAll(
                writer, keys, some -> where(new Sql(writer.dialect(), delete), some, from, to));
    }

    /* For a list of keys, a database may scan the table, and wait for the rows of other consumers. */
    private static boolean changesAll(
            RowWriter writer, List<Key> keys, Function<List<Key>, Sql> change) throws SQLException {
        if (!writer.dialect().findsPairsByKey()) {
            return writer.changeEach(
                    keys.stream().map(key -> change.apply(List.of(key))).toList(), 1);
        }
        for (int i = 0; i < keys.size(); i += BATCH_ROWS) {
            List<Key> some = keys.subList(i, Math.min(keys.size(), i + BATCH_ROWS));
            if (!writer.changeEach(List.of(change.apply(some)), some.size())) {
                return false;
            }
        }
        return true;
    }

    private static Sql where(Sql change, List<Key> keys, long from, long to) {
        change.add(" WHERE EXPIRES BETWEEN ? AND ? AND (", from, to);
        for (int i = 0; i < keys.size(); i++) {
            Key key = keys.get(i);
            change.add((i == 0 ? "" : " OR ") + "ID = ? AND RECEIVER = ?", key.id, key.receiver);
        }
        return change.add(")");
    }

    /**
     * Inserts several rows.
     *
     * @return false if the key of one is taken; the transaction must then be rolled back
     */
    boolean insertAll(RowWriter writer, List<Key> keys, long value) throws SQLException {
        return writer.insertAll(INSERT, keys.stream().map(key -> row(key, value)).toList());
    }

    private static RowWriter.Values row(Key key, long expires) {
        return insert -> {
            bind(insert, 1, key);
            insert.setLong(3, expires);
        };
    }

    /** Returns the usual keys of messages, in the order in which all consumers take the locks. */
    static List<Key> keys(List<InboxKey> messages, Dialect dialect) {
        return messages.stream().map(one -> key(one, dialect)).sorted(ORDER).toList();
    }

    private static Key key(InboxKey message, Dialect dialect) {
        String receiver = receiver(message.source(), message.group());
        return new Key(
                message.message().toString(),
                fits(receiver, dialect) ? receiver : digest(receiver));
    }

    /** Returns whether the caller's transaction has a row that {@link #insert} has written. */
    boolean contains(Connection connection, Dialect dialect, InboxKey message) throws SQLException {
        return contains(connection, dialect, TableSetup.INBOX, message);
    }

    /** Returns whether the inbox of a name has the row of a message. */
    static boolean contains(Connection connection, Dialect dialect, String table, InboxKey message)
            throws SQLException {
        String id = message.message().toString();
        String receiver = receiver(message.source(), message.group());
        return (fits(receiver, dialect) && contains(connection, table, new Key(id, receiver)))
                || contains(connection, table, new Key(id, digest(receiver)));
    }

    private static boolean contains(Connection connection, String table, Key key)
            throws SQLException {
        return storedReceiver(connection, table, key)
                .filter(stored -> isSame(stored, key))
                .isPresent();
    }

    /** Returns the name that stands for a delivery's queue in the epoch of its group, if any. */
    static String source(Delivery<?> delivery) {
        long epoch = epoch(delivery);
        // No queue's name has this sign.
        return epoch == 0 ? delivery.queue() : delivery.queue() + "#" + epoch;
    }

    static long epoch(Delivery<?> delivery) {
        return delivery.epoch() == 0 ? epochOfDeath(delivery.headers()) : delivery.epoch();
    }

    private static long epochOfDeath(Headers headers) {
        return headers.get(Headers.EPOCH)
                .filter(text -> text.matches("\\d{1,18}"))
                .map(Long::valueOf)
                .orElse(0L);
    }

    /** Returns the values of {@code RECEIVER} that the row of a message may have. */
    static List<String> receivers(InboxKey message, Dialect dialect) {
        String receiver = receiver(message.source(), message.group());
        return fits(receiver, dialect)
                ? List.of(receiver, digest(receiver))
                : List.of(digest(receiver));
    }

    private static String receiver(String queue, String group) {
        return group.isEmpty() ? queue : queue + " " + group;
    }

    private static boolean fits(String receiver, Dialect dialect) {
        return dialect.length(receiver) <= RECEIVER_LENGTH && dialect.canStore(receiver);
    }

    /* No queue's name begins with this sign. */
    private static String digest(String receiver) {
        return "#" + Sha256.hex(receiver.getBytes(UTF_8));
    }

    /** Returns whether the row with this key has a name that only the collation finds equal. */
    private static boolean isTakenByAnother(Connection connection, Key key) throws SQLException {
        return storedReceiver(connection, TableSetup.INBOX, key)
                .filter(stored -> !isSame(stored, key))
                .isPresent();
    }

    /* Digests compare the names in UTF-8, as they have travelled to the database. */
    private static boolean isSame(String stored, Key key) {
        return stored.equals(key.receiver()) || digest(stored).equals(digest(key.receiver()));
    }

    private static Optional<String> storedReceiver(Connection connection, String table, Key key)
            throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement(
                        "SELECT RECEIVER FROM " + table + " WHERE ID = ? AND RECEIVER = ?")) {
            bind(query, 1, key);
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
            }
        }
    }

    private static void extend(RowWriter writer, Key key, long expires) throws SQLException {
        writer.update(
                "UPDATE MPREG_INBOX SET EXPIRES = ? WHERE ID = ? AND RECEIVER = ? AND EXPIRES < ?",
                update -> {
                    update.setLong(1, expires);
                    bind(update, 2, key);
                    update.setLong(4, expires);
                });
    }

    /** Returns whether a purge changes the table with one statement, and needs no transaction. */
    static boolean purgesAtOnce(Dialect dialect) {
        return dialect.deleteExpired(TableSetup.INBOX, BATCH_ROWS).isPresent()
                || dialect.findsPairsByKey();
    }

    /** Deletes the oldest expired rows, and returns whether there may be more. */
    boolean purge(Connection connection, Dialect dialect) throws SQLException {
        long now = clock.millis();
        Optional<String> atOnce = dialect.deleteExpired(TableSetup.INBOX, BATCH_ROWS);
        if (atOnce.isEmpty()) {
            return purgeByKeys(connection, dialect, Long.MIN_VALUE, now)
                    || (dialect.commitsImplicitly()
                            && purgeByKeys(connection, dialect, UNCONFIRMED, mark(now, -1)));
        }
        try (PreparedStatement delete = connection.prepareStatement(atOnce.get())) {
            dialect.limitTime(delete);
            delete.setLong(1, now);
            delete.setLong(2, now);
            return delete.executeUpdate() >= BATCH_ROWS;
        }
    }

    /* InnoDB locks every row that a search passes, and waits for the row of a running consumer among them. */
    private static boolean purgeByKeys(Connection connection, Dialect dialect, long from, long to)
            throws SQLException {
        List<Key> expired = expired(connection, dialect, from, to);
        if (expired.isEmpty()) {
            return false;
        }
        if (dialect.findsPairsByKey()) {
            where(new Sql(dialect, dialect.deleteByKey(TableSetup.INBOX)), expired, from, to)
                    .update(connection);
            return expired.size() == BATCH_ROWS;
        }
        // Servers that purge at the same time take the locks in one order.
        expired.sort(ORDER);
        try (PreparedStatement delete =
                connection.prepareStatement(
                        "DELETE FROM MPREG_INBOX WHERE ID = ? AND RECEIVER = ? AND EXPIRES BETWEEN ? AND ?")) {
            dialect.limitTime(delete);
            for (Key key : expired) {
                bind(delete, 1, key);
                delete.setLong(3, from);
                delete.setLong(4, to);
                delete.addBatch();
            }
            delete.executeBatch();
        }
        return expired.size() == BATCH_ROWS;
    }

    private static List<Key> expired(Connection connection, Dialect dialect, long from, long to)
            throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement(
                        "SELECT ID, RECEIVER FROM MPREG_INBOX WHERE EXPIRES BETWEEN ? AND ? ORDER BY EXPIRES"
                                + dialect.limit(BATCH_ROWS))) {
            dialect.limitTime(query);
            query.setMaxRows(BATCH_ROWS);
            query.setLong(1, from);
            query.setLong(2, to);
            try (ResultSet rows = query.executeQuery()) {
                List<Key> keys = new ArrayList<>();
                while (rows.next()) {
                    keys.add(new Key(rows.getString(1), rows.getString(2)));
                }
                return keys;
            }
        }
    }

    private static void bind(PreparedStatement statement, int index, Key key) throws SQLException {
        statement.setString(index, key.id());
        statement.setString(index + 1, key.receiver());
    }
}
