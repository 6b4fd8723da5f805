package io.mpreg.api.cdi.outbox.dialect;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The SQL, error codes and checks of a database. This class has the usual or the cautious answer to
 * each question, and the class of a database overrides those that differ.
 *
 * <p><b>Threads.</b> Immutable.
 */
public abstract sealed class Dialect
        permits Db2, Derby, H2, Mysql, Oracle, Postgresql, SqlServer, UnknownDatabase {

    /** The longest time of one of MPREG's own statements. */
    public static final int STATEMENT_TIMEOUT_S = 5;

    /** The longest chain of sessions that wait for each other. */
    private static final int MAX_CHAIN = 16;

    private final String script;

    /** Reads the current row of a result. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** A statement that is run with the text that it gets. */
    @FunctionalInterface
    public interface Change {
        boolean run(String sql) throws SQLException;
    }

    Dialect(String script) {
        this.script = "META-INF/mpreg/ddl/" + script + ".sql";
    }

    /** Returns the dialect of a connection's database. */
    public static Dialect of(Connection connection) throws SQLException {
        DatabaseMetaData database = connection.getMetaData();
        Dialect named = named(database.getDatabaseProductName());
        return named instanceof Mysql && Mariadb.isVersion(database.getDatabaseProductVersion())
                ? new Mariadb()
                : named;
    }

    /** Returns the dialect of a product, as its driver names it. */
    public static Dialect named(String product) {
        return switch (product) {
            case "H2" -> new H2();
            case "PostgreSQL" -> new Postgresql();
            case "Apache Derby" -> new Derby();
            case "MySQL", "MariaDB" -> new Mysql();
            case "Oracle" -> new Oracle();
            case "Microsoft SQL Server" -> new SqlServer();
            // The name ends with the platform, as in DB2/LINUXX8664.
            default -> product.startsWith("DB2") ? new Db2() : unknown();
        };
    }

    /** Returns the dialect of a database that MPREG does not know, or has not reached yet. */
    public static Dialect unknown() {
        return new UnknownDatabase();
    }

    /** Returns the dialects that differ in their error codes. */
    static List<Dialect> known() {
        return List.of(
                new Db2(),
                new Derby(),
                new H2(),
                new Mysql(),
                new Oracle(),
                new Postgresql(),
                new SqlServer());
    }

    // Tables.

    /** Returns whether MPREG's tests run on this database itself. */
    boolean isTested() {
        return false;
    }

    /** Returns whether MPREG runs the script itself. It runs only the scripts that are tested. */
    public final boolean createsTables() {
        return isTested();
    }

    /** Returns the statements that create a table and its indexes. */
    public final List<String> create(String table) {
        return Arrays.stream(ddl().replaceAll("--.*", "").split(";"))
                .map(String::strip)
                .filter(statement -> statement.contains(table))
                .toList();
    }

    /** Returns the place of its script in the API's jar. */
    public final String script() {
        return script;
    }

    /** Returns the script that creates all tables. */
    public final String ddl() {
        try (InputStream in =
                Objects.requireNonNull(Dialect.class.getResourceAsStream("/" + script), script)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the length of a text in the unit of this database's text columns. */
    public int length(String text) {
        return text.codePointCount(0, text.length());
    }

    /** Returns whether a text column can hold the characters of a text. */
    public boolean canStore(String text) {
        return true;
    }

    // Statements.

    /**
     * Returns the clause that lets the database stop a query after some rows. Without one, the
     * driver applies the statement's maximum.
     */
    public String limit(int rows) {
        return " FETCH FIRST " + rows + " ROWS ONLY";
    }

    /** Returns the expression for the number of bytes in a binary column; 0 if none is known. */
    public String size(String column) {
        return "OCTET_LENGTH(" + column + ")";
    }

    /**
     * Returns the format of the expression for some characters of a column. Its arguments are the
     * column, the first position, which counts from 1, and the length.
     *
     * @param outbox the name of the outbox's table, on which an unknown database is tried
     */
    public String substring(Connection connection, String outbox) throws SQLException {
        return "SUBSTR(%s, %s, %s)";
    }

    /** Returns the start of a condition by which a commit does not wait for the disk, if any. */
    public String unforced() {
        return "";
    }

    /** Returns the end of a query that would otherwise wait for uncommitted rows, if any. */
    public String passingLocks() {
        return "";
    }

    /** Returns the start of a {@code DELETE} whose condition names rows by their primary key. */
    public String deleteByKey(String table) {
        return "DELETE FROM " + table;
    }

    /** Returns the start of an {@code UPDATE} whose condition names rows by their primary key. */
    public String updateByKey(String table) {
        return "UPDATE " + table;
    }

    /** Returns whether a change of a list of keys is known to wait for no other row. */
    public boolean findsListsByKey() {
        return isTested();
    }

    /** Returns whether keys of two columns are best deleted by one statement that lists them. */
    public boolean findsPairsByKey() {
        return false;
    }

    /**
     * Returns the statement that deletes the inbox's oldest expired rows, if one does that without
     * waiting for other rows. Both of its parameters are the time.
     */
    public Optional<String> deleteExpired(String inbox, int rows) {
        return Optional.empty();
    }

    /** Returns whether the driver is known to tell the keys that the database generates. */
    public final boolean returnsKeys() {
        return isTested();
    }

    /** Returns the name by which the driver is asked for the generated value of a column. */
    public String generatedKey(String column) {
        return column;
    }

    /** Limits the time of a statement to {@link #STATEMENT_TIMEOUT_S}. */
    public final void limitTime(Statement statement) throws SQLException {
        limitTime(statement, STATEMENT_TIMEOUT_S);
    }

    /** Limits the time of a statement, unless that would change the session. */
    public void limitTime(Statement statement, int seconds) throws SQLException {
        statement.setQueryTimeout(seconds);
    }

    // Transactions.

    /** Returns whether DDL, {@code TRUNCATE} or a procedure may commit the open transaction. */
    public boolean commitsImplicitly() {
        return true;
    }

    /** Returns whether a transaction is known to go on after one of its statements has failed. */
    public boolean survivesFailure() {
        return true;
    }

    /**
     * Returns whether a transaction is known to refuse all statements after one has failed. Its
     * connection then never goes on in a new transaction unnoticed.
     */
    public boolean abortsAtFailure() {
        return false;
    }

    /**
     * Returns whether a transaction can update a row from an old snapshot without an error.
     *
     * @param isolation the level, as JDBC numbers it
     */
    public boolean overwritesFromSnapshots(int isolation) {
        return false;
    }

    /**
     * Returns whether an insert can look for another row without a lock, and without an effect on
     * what its transaction reads later.
     */
    public boolean looksWhileInserting(int isolation) {
        return false;
    }

    /** Returns whether a relay must lower a level of isolation above {@code READ COMMITTED}. */
    public boolean needsReadCommitted() {
        return true;
    }

    /** Returns whether that is done by {@link #lowerIsolation}, and not for the session. */
    public boolean isolatesByTransaction() {
        return false;
    }

    /**
     * Lowers the level of a transaction that has just begun.
     *
     * @return false if that is impossible with this data source; a new transaction has then begun
     */
    public boolean lowerIsolation(Connection connection) throws SQLException {
        return false;
    }

    /** Lets the database end the open transaction once its client is silent, if it can. */
    public void limitSilence(Connection connection, long millis) throws SQLException {}

    /** Works like {@link #limitSilence}, but keeps a limit that the session has already. */
    public void limitSilenceByDefault(Connection connection, long millis) throws SQLException {}

    // Errors.

    /** Returns whether a statement has failed because its key is taken. */
    public boolean isDuplicateKey(SQLException failure) {
        return hasState(failure, "23505");
    }

    /** Returns whether a statement has failed because a table, column or privilege is missing. */
    public boolean isSchemaError(SQLException failure) {
        return String.valueOf(failure.getSQLState()).startsWith("42");
    }

    /** Returns whether a statement has failed because the database or the session is read-only. */
    public final boolean isReadOnly(SQLException failure) {
        return hasState(failure, "25006")
                || hasReadOnlyCode(failure)
                || SqlErrors.chain(failure).stream()
                        .anyMatch(one -> String.valueOf(one.getMessage()).contains("read-only"));
    }

    /** Returns whether a failure has this database's own code for being read-only. */
    boolean hasReadOnlyCode(SQLException failure) {
        return false;
    }

    /**
     * Returns whether a wait for a lock was given up, by a code that means nothing else anywhere.
     */
    boolean isLockTimeout(SQLException failure) {
        return false;
    }

    /** Returns whether a statement's timeout has ended it, by such a code. */
    boolean isCancelled(SQLException failure) {
        return false;
    }

    static boolean hasState(SQLException failure, String... states) {
        return List.of(states).contains(String.valueOf(failure.getSQLState()));
    }

    static boolean hasCode(SQLException failure, Integer... codes) {
        return List.of(codes).contains(failure.getErrorCode());
    }

    // Sessions and their locks.

    /** Returns the expression for the id of the session that evaluates it. */
    public Optional<String> sessionId() {
        return Optional.empty();
    }

    /**
     * Returns the expression for the id of the transaction that evaluates it, if the database has
     * {@link #hasCommitted} too. The connection must commit each statement.
     */
    public Optional<String> transactionId(Connection connection) {
        return Optional.empty();
    }

    /** Returns whether the transaction of a {@link #transactionId} has committed. */
    public boolean hasCommitted(Connection connection, long transaction) throws SQLException {
        return false;
    }

    /** Returns the id of a connection's session; 0 if the database does not tell. */
    public final long sessionOf(Connection connection) throws SQLException {
        if (sessionId().isEmpty()) {
            return 0;
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT " + sessionId().get())) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    /** Returns whether it has {@link #withoutWait}. */
    public boolean canRefuseLocks() {
        return false;
    }

    /** Runs a change of an open transaction so that it fails at a lock at once. */
    public boolean withoutWait(Connection connection, String sql, Change change)
            throws SQLException {
        return change.run(sql);
    }

    /** Returns the session at the head of the line in which one waits; empty if it does not. */
    public final Optional<Blocker> blocker(Connection connection, long session)
            throws SQLException {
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

    /** Returns the session for which one waits directly; empty if it is not known to wait. */
    Optional<Blocker> nextBlocker(Connection connection, long session) throws SQLException {
        return Optional.empty();
    }

    /** Returns what to say of a blocker that it has not named. */
    public Blocker unnamedBlocker() {
        return Blocker.unknown("the database has not named its holder");
    }

    // Checks. One that tells no finding counts as unreadable.

    /** Checks whether a confirmed commit outlasts a crash of the database's machine. */
    void checkDurability(Inspection in) throws SQLException {}

    /** Checks whether a standby that takes over has every confirmed commit. */
    void checkReplication(Inspection in) throws SQLException {}

    /** Checks how long a database server keeps the session of a silent client. */
    void checkKeepalive(Inspection in) throws SQLException {
        in.keepaliveIsHidden(
                "Let the TCP keepalives of its machine end dead connections within a minute");
    }

    /** Checks whether a query waits for uncommitted rows, as the relay's would for each sender. */
    void checkReaders(Inspection in) throws SQLException {}

    /** Returns the port on which the database has got the connection, if it tells. */
    Optional<Long> port(Inspection in) throws SQLException {
        return Optional.empty();
    }

    /** Returns the first row of a query, whose parameters are numbers or texts. */
    final <T> Optional<T> first(
            Connection connection, String sql, Reader<T> reader, Object... values)
            throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            limitTime(query);
            for (int i = 0; i < values.length; i++) {
                query.setObject(i + 1, values[i]);
            }
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? Optional.of(reader.read(row)) : Optional.empty();
            }
        }
    }
}
