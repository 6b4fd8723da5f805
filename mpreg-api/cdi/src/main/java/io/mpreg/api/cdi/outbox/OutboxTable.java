package io.mpreg.api.cdi.outbox;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.outbox.OutboxRow.Head;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Millis;
import io.mpreg.wire.transaction.OutboxOrder;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table {@code MPREG_OUTBOX}, as one application on one server sees it. Rows are changed by
 * their key only, because InnoDB locks every row that a search passes.
 *
 * @param owner the writer of new rows
 * @param clock the wall clock
 * @param takeover the age at which rows of the same application or origin count as its own
 * @param names the names of the same application
 */
record OutboxTable(RowOwner owner, InstantSource clock, Duration takeover, ApplicationNames names) {

    static final int BATCH_ROWS = 200;
    static final int BATCH_BYTES = 256 * 1024;

    private static final int FETCH_ROWS = 25;
    private static final int NAME_LENGTH = 255;
    private static final int REFUSAL_BYTES = 1000;

    /** The wait for the rows of another relay, whose server may have fallen silent. */
    private static final int LOCK_WAIT_S = 2;

    /** The speed of a distant database whose driver sends a batch row by row. */
    private static final int SLOW_ROWS_PER_S = 10;

    /** Longer than a relay waits for its node. */
    private static final long MIN_SILENCE_MS = 60_000;

    /**
     * Lets PostgreSQL end the transaction if this server falls silent, unless it has a limit for
     * that already.
     */
    private static final String LIMIT_SILENCE =
            "set_config('idle_in_transaction_session_timeout', COALESCE(NULLIF(current_setting('idle_in_transaction_session_timeout'), '0'), ?), true)";

    private static final String INSERT =
            "INSERT INTO MPREG_OUTBOX (ID, APPLICATION, ORIGIN, DESTINATION, CREATED, CALLER, BODY) VALUES (?, ?, ?, ?, ?, ?, ?)";

    OutboxTable(RowOwner owner, InstantSource clock, Duration takeover) {
        this(owner, clock, takeover, new ApplicationNames(owner.application()));
    }

    /** Returns the condition for the rows of this application, and adds its values. */
    String ofApplication(List<Object> values) {
        return "APPLICATION " + in(names.all(), values);
    }

    static String fitName(String name) {
        return name.substring(0, Math.min(NAME_LENGTH, name.length())).replace('\0', ' ');
    }

    /* Some databases count a column's length in bytes. */
    private static String fitRefusal(String text) {
        CharBuffer rest = CharBuffer.wrap(text);
        StandardCharsets.UTF_8.newEncoder().encode(rest, ByteBuffer.allocate(REFUSAL_BYTES), true);
        return text.substring(0, rest.position());
    }

    static boolean isQueue(String destination) {
        return destination.startsWith("SEND ");
    }

    /** Returns whether a destination may have lost its end to the length of the column. */
    static boolean isCut(String destination) {
        return destination.length() == NAME_LENGTH;
    }

    int insert(Connection connection, Identity caller, DeferredOperation operation)
            throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
            return insert(insert, caller, operation, clock.millis(), operation.toBytes());
        }
    }

    private int insert(
            PreparedStatement insert,
            Identity caller,
            DeferredOperation operation,
            long created,
            byte[] body)
            throws SQLException {
        insert.setString(1, operation.id().toString());
        insert.setString(2, owner.application());
        insert.setString(3, owner.origin());
        insert.setString(4, destination(operation));
        insert.setLong(5, created);
        insert.setString(6, caller.isNone() ? null : writeCaller(caller));
        // Oracle takes no short value after a long one.
        insert.setBytes(7, body);
        return counted(insert);
    }

    private static String destination(DeferredOperation operation) {
        return fitName(OutboxOrder.destination(operation));
    }

    /**
     * Inserts a row, and returns it if the driver tells its key. A later search for it would wait
     * for other senders.
     */
    Optional<Head> insertWithKey(
            Connection connection,
            Dialect dialect,
            Identity caller,
            DeferredOperation operation,
            byte[] body)
            throws SQLException {
        // PostgreSQL's driver quotes the name.
        String[] column = {dialect == Dialect.POSTGRESQL ? "seq" : "SEQ"};
        try (PreparedStatement insert = connection.prepareStatement(INSERT, column)) {
            long created = clock.millis();
            insert(insert, caller, operation, created, body);
            try (ResultSet key = insert.getGeneratedKeys()) {
                return key.next()
                        ? Optional.of(
                                new Head(
                                        key.getLong(1),
                                        destination(operation),
                                        created,
                                        body.length))
                        : Optional.empty();
            }
        }
    }

    static MpregException noKeys() {
        return MpregException.of(
                ErrorCode.BAD_CONFIGURATION,
                "the outbox's driver returns no generated keys, which a send needs within @Retry or before its entity has an id; set mpreg.client.retry-withdraws=false, or flush before the send");
    }

    /**
     * Returns the oldest rows that are due, except those for some destinations.
     *
     * @param takesOver whether the old rows of other servers are due too
     */
    List<Head> due(
            Connection connection,
            Dialect dialect,
            boolean takesOver,
            Set<String> except,
            int limit)
            throws SQLException {
        List<Object> values = new ArrayList<>();
        return heads(connection, dialect, isDue(takesOver, values), values, except, limit);
    }

    /** Returns one batch of the {@link #due} rows that follow a row. */
    List<Head> dueAfter(
            Connection connection,
            Dialect dialect,
            boolean takesOver,
            long sequence,
            Set<String> except)
            throws SQLException {
        List<Object> values = new ArrayList<>();
        String due = isDue(takesOver, values);
        values.add(sequence);
        return heads(connection, dialect, due + " AND SEQ > ?", values, except, BATCH_ROWS);
    }

    /** Returns the {@link #due} rows that were never locked, or are for some destinations. */
    List<Head> untriedOrFor(
            Connection connection,
            Dialect dialect,
            boolean takesOver,
            Set<String> destinations,
            Set<String> except,
            int limit)
            throws SQLException {
        List<Object> values = new ArrayList<>();
        String due = isDue(takesOver, values);
        String named =
                destinations.isEmpty()
                        ? ""
                        : " OR DESTINATION " + in(List.copyOf(destinations), values);
        return heads(
                connection,
                dialect,
                due + " AND (ATTEMPTS = 0" + named + ")",
                values,
                except,
                limit);
    }

    private String isDue(boolean takesOver, List<Object> values) {
        String application = ofApplication(values);
        values.add(owner.origin());
        values.add(takesOver ? clock.millis() - Millis.of(takeover) : 0L);
        return "(" + application + " AND ORIGIN = ? OR CREATED < ?)";
    }

    /**
     * Returns the oldest messages of any server that precede the last of some, and may share a
     * receiver with one of them.
     */
    List<Head> sendsBefore(
            Connection connection, Dialect dialect, List<Head> sends, Set<String> except, int limit)
            throws SQLException {
        List<Object> values = new ArrayList<>(List.of(sends.get(sends.size() - 1).sequence()));
        String related = "DESTINATION LIKE 'SEND%'";
        if (sends.stream().map(Head::destination).allMatch(OutboxTable::isQueue)) {
            List<String> queues = sends.stream().map(Head::destination).distinct().toList();
            related = "DESTINATION LIKE 'SEND_VIA %' OR DESTINATION " + in(queues, values);
        }
        return heads(
                connection,
                dialect,
                "SEQ < ? AND (DESTINATION LIKE 'PUBLISH %' OR " + related + ")",
                values,
                except,
                limit);
    }

    /** Searches the rows that this server sends now, or would send after a takeover. */
    private List<Head> heads(
            Connection connection,
            Dialect dialect,
            String condition,
            List<Object> arguments,
            Set<String> except,
            int limit)
            throws SQLException {
        List<Object> values = new ArrayList<>();
        String application = ofApplication(values);
        values.add(owner.origin());
        values.addAll(arguments);
        String sql =
                "SELECT SEQ, DESTINATION, CREATED, "
                        + dialect.size("BODY")
                        + " FROM MPREG_OUTBOX WHERE REFUSAL IS NULL AND ("
                        + application
                        + " OR ORIGIN = ?) AND "
                        + condition
                        + (except.isEmpty()
                                ? ""
                                : " AND DESTINATION NOT " + in(List.copyOf(except), values))
                        + " ORDER BY SEQ"
                        + dialect.limit(limit);
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            bind(query, values);
            query.setMaxRows(limit);
            query.setFetchSize(limit);
            try (ResultSet result = query.executeQuery()) {
                List<Head> heads = new ArrayList<>();
                while (result.next()) {
                    heads.add(
                            new Head(
                                    result.getLong(1),
                                    result.getString(2),
                                    result.getLong(3),
                                    result.getLong(4)));
                }
                return heads;
            }
        }
    }

    /**
     * Reads one batch from the beginning of some rows, without those that are gone. The query names
     * no further row, because a driver may receive a whole result whatever its fetch size.
     */
    List<OutboxRow> read(Connection connection, List<Head> heads) throws SQLException {
        Map<Long, Head> batch = new HashMap<>();
        long planned = 0;
        for (int i = 0; i < Math.min(heads.size(), BATCH_ROWS) && planned < BATCH_BYTES; i++) {
            batch.put(heads.get(i).sequence(), heads.get(i));
            planned += heads.get(i).size();
        }
        List<OutboxRow> rows = new ArrayList<>();
        if (batch.isEmpty()) {
            return rows;
        }
        List<Object> values = new ArrayList<>();
        try (PreparedStatement query =
                connection.prepareStatement(
                        "SELECT SEQ, CALLER, BODY FROM MPREG_OUTBOX WHERE SEQ "
                                + in(List.copyOf(batch.keySet()), values)
                                + " ORDER BY SEQ")) {
            bind(query, values);
            // Without sizes, only this loop bounds the batch.
            query.setFetchSize(planned == 0 ? FETCH_ROWS : batch.size());
            try (ResultSet result = query.executeQuery()) {
                long bytes = 0;
                while (bytes < BATCH_BYTES && result.next()) {
                    Head head = Objects.requireNonNull(batch.get(result.getLong(1)));
                    Identity caller = readCaller(result.getString(2));
                    // Oracle gives null for an empty value.
                    byte[] body = Objects.requireNonNullElse(result.getBytes(3), new byte[0]);
                    rows.add(new OutboxRow(head, caller, body));
                    bytes += body.length;
                }
            }
        }
        return rows;
    }

    /**
     * Locks rows until the transaction ends, and counts those before the first that another relay
     * has finished or renewed. Waiting for locked rows keeps their order, which skipping them would
     * not.
     */
    int lock(Connection connection, Dialect dialect, List<Head> rows) throws SQLException {
        return lock(connection, dialect, rows, false);
    }

    private int lock(Connection connection, Dialect dialect, List<Head> rows, boolean own)
            throws SQLException {
        if (dialect == Dialect.POSTGRESQL && !rows.isEmpty()) {
            limitSilence(connection);
        }
        // Another relay can hold only old rows. H2 has a limit of its own, and would keep this one
        // for the session.
        long old = clock.millis() - Millis.of(takeover);
        boolean mayWait =
                dialect != Dialect.H2 && rows.stream().anyMatch(row -> row.created() < old);
        int[] counts =
                count(
                        connection,
                        mayWait ? LOCK_WAIT_S + rows.size() / SLOW_ROWS_PER_S : 0,
                        "UPDATE MPREG_OUTBOX SET ATTEMPTS = ATTEMPTS + 1 WHERE SEQ = ? AND CREATED = ? AND REFUSAL IS NULL"
                                + (own ? " AND ORIGIN = ?" : ""),
                        rows.stream()
                                .map(
                                        row ->
                                                own
                                                        ? List.of(
                                                                row.sequence(),
                                                                row.created(),
                                                                owner.origin())
                                                        : List.of(row.sequence(), row.created()))
                                .toList());
        return (int) Arrays.stream(counts).takeWhile(count -> count > 0).count();
    }

    /**
     * Works like {@link #lock} for rows that only this relay sends, and whose repetition its node
     * would recognise. PostgreSQL takes one statement, and does not wait for its disk at the
     * commit, so that the next commits of the application do not wait for it either.
     */
    int lockOwn(Connection connection, Dialect dialect, List<Head> rows) throws SQLException {
        if (dialect != Dialect.POSTGRESQL || rows.isEmpty()) {
            return lock(connection, dialect, rows, true);
        }
        List<Object> values = new ArrayList<>(List.of(silenceMs(), owner.origin()));
        String keys = in(rows.stream().map(Head::sequence).toList(), values);
        try (PreparedStatement query =
                connection.prepareStatement(
                        "SELECT SEQ, CREATED, set_config('synchronous_commit', 'off', true), "
                                + LIMIT_SILENCE
                                + " FROM MPREG_OUTBOX WHERE ORIGIN = ? AND SEQ "
                                + keys
                                + " AND REFUSAL IS NULL ORDER BY SEQ FOR UPDATE")) {
            bind(query, values);
            try (ResultSet result = query.executeQuery()) {
                int count = 0;
                while (result.next()
                        && result.getLong(1) == rows.get(count).sequence()
                        && result.getLong(2) == rows.get(count).created()) {
                    count++;
                }
                return count;
            }
        }
    }

    private void limitSilence(Connection connection) throws SQLException {
        try (PreparedStatement limit = connection.prepareStatement("SELECT " + LIMIT_SILENCE)) {
            limit.setString(1, silenceMs());
            limit.execute();
        }
    }

    private String silenceMs() {
        return String.valueOf(
                Math.min(Integer.MAX_VALUE, Math.max(MIN_SILENCE_MS, Millis.of(takeover))));
    }

    /**
     * Adds the workflow to the destination of the calls that a release before 0.5 has written, and
     * returns whether there were any.
     */
    boolean nameWorkflows(Connection connection, List<OutboxRow> rows) throws SQLException {
        var unnamed =
                rows.stream()
                        .filter(
                                row ->
                                        row.head.destination().equals("CALL")
                                                && row.damage().isEmpty())
                        .map(row -> List.of(destination(row.operation()), row.head.sequence()))
                        .toList();
        batch(connection, "UPDATE MPREG_OUTBOX SET DESTINATION = ? WHERE SEQ = ?", unnamed);
        return !unnamed.isEmpty();
    }

    /** Makes rows this server's own and postpones their takeover. Returns those that are gone. */
    List<Long> renew(Connection connection, List<Long> sequences) throws SQLException {
        long now = clock.millis();
        int[] counts =
                count(
                        connection,
                        0,
                        "UPDATE MPREG_OUTBOX SET APPLICATION = ?, ORIGIN = ?, CREATED = ?, ATTEMPTS = ATTEMPTS + 1 WHERE SEQ = ? AND REFUSAL IS NULL",
                        sequences.stream()
                                .map(one -> List.of(owner.application(), owner.origin(), now, one))
                                .toList());
        return IntStream.range(0, counts.length)
                .filter(i -> counts[i] == 0)
                .mapToObj(sequences::get)
                .toList();
    }

    /** Deletes rows that the transaction has locked. */
    int[] delete(Connection connection, Dialect dialect, List<Long> sequences) throws SQLException {
        if (dialect == Dialect.POSTGRESQL && !sequences.isEmpty()) {
            List<Object> values = new ArrayList<>();
            return batch(
                    connection,
                    "DELETE FROM MPREG_OUTBOX WHERE SEQ " + in(sequences, values),
                    List.of(values));
        }
        return batch(
                connection,
                "DELETE FROM MPREG_OUTBOX WHERE SEQ = ?",
                sequences.stream().map(List::of).toList());
    }

    /** Sets a row aside until an operator clears its refusal or deletes it. */
    void refuse(Connection connection, Head row, String reason) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE MPREG_OUTBOX SET REFUSAL = ? WHERE SEQ = ?")) {
            update.setString(1, fitRefusal(reason));
            update.setLong(2, row.sequence());
            update.executeUpdate();
        }
    }

    /** Lets refused rows go again; each list has the sequence number of one. */
    void clearRefusals(Connection connection, List<List<Long>> rows) throws SQLException {
        batch(connection, "UPDATE MPREG_OUTBOX SET REFUSAL = NULL WHERE SEQ = ?", rows);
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

    /**
     * Runs a repeatable update for each list of values, and returns the numbers of rows. A driver
     * need not report them for a batch; single statements ask again then.
     */
    private static int[] count(
            Connection connection, int timeoutSeconds, String sql, List<? extends List<?>> values)
            throws SQLException {
        int[] counts = batch(connection, timeoutSeconds, sql, values);
        if (Arrays.stream(counts).anyMatch(count -> count < 0)) {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                for (int i = 0; i < counts.length; i++) {
                    bind(statement, values.get(i));
                    counts[i] = counted(statement);
                }
            }
        }
        return counts;
    }

    private static int[] batch(Connection connection, String sql, List<? extends List<?>> values)
            throws SQLException {
        return batch(connection, 0, sql, values);
    }

    /** Runs a statement for each list of values. A timeout of 0 leaves that of the data source. */
    private static int[] batch(
            Connection connection, int timeoutSeconds, String sql, List<? extends List<?>> values)
            throws SQLException {
        if (values.isEmpty()) {
            return new int[0];
        }
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            if (timeoutSeconds > 0) {
                statement.setQueryTimeout(timeoutSeconds);
            }
            for (List<?> one : values) {
                bind(statement, one);
                statement.addBatch();
            }
            return statement.executeBatch();
        }
    }

    /**
     * Returns an IN clause, and adds its values. Its length is a power of two, so that few
     * statements have to be prepared.
     */
    private static String in(List<?> items, Collection<Object> values) {
        int length = Integer.highestOneBit(2 * items.size() - 1);
        for (int i = 0; i < length; i++) {
            values.add(items.get(Math.min(i, items.size() - 1)));
        }
        return "IN (?" + ", ?".repeat(length - 1) + ")";
    }

    static void bind(PreparedStatement statement, List<?> values) throws SQLException {
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i) instanceof Long number) {
                statement.setLong(i + 1, number);
            } else {
                statement.setString(i + 1, (String) values.get(i));
            }
        }
    }

    /** Returns the user and the roles, one on each line. */
    private static String writeCaller(Identity caller) {
        return Stream.concat(Stream.of(caller.user()), caller.roles().stream())
                .map(name -> name.replace("%", "%25").replace("\n", "%0A"))
                .collect(Collectors.joining("\n"));
    }

    private static Identity readCaller(@Nullable String caller) {
        if (caller == null) {
            return Identity.NONE;
        }
        List<String> names =
                Stream.of(caller.split("\n", -1))
                        .map(name -> name.replace("%0A", "\n").replace("%25", "%"))
                        .toList();
        return new Identity(names.get(0), Set.copyOf(names.subList(1, names.size())));
    }

    private static int counted(PreparedStatement statement) throws SQLException {
        int count = statement.executeUpdate();
        if (count < 0) {
            throw MpregException.of(
                    ErrorCode.BAD_CONFIGURATION,
                    "the outbox's database does not report the number of changed rows; on SQL Server, let the data source run SET NOCOUNT OFF on each new connection");
        }
        return count;
    }
}
