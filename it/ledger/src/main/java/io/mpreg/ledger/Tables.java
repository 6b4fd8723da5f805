package io.mpreg.ledger;

import io.mpreg.bench.UsageException;
import io.mpreg.bench.server.Database;
import io.mpreg.ledger.app.Kind;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ledger's tables, on a connection apart from the application. One thread uses it at a time.
 */
public final class Tables implements AutoCloseable {

    private static final String ROWS =
            " (seq BIGINT " + SqlFlavour.IDENTITY + ", kind VARCHAR(20), id BIGINT, partner INT)";
    private static final List<String> OF_MPREG =
            List.of("MPREG_OUTBOX", "MPREG_INBOX", "MPREG_STEP");
    private static final Pattern CREATION = Pattern.compile("CREATE (TABLE|VIEW|SCHEMA) ([\\w.]+)");

    private final Source source;
    private final SqlFlavour flavour;

    /**
     * Whether each tenant has a schema, or only a table. The application can switch schemas only on
     * PostgreSQL, and somebody else's database gets none.
     */
    private final boolean schemas;

    /** The tables and views that this object has created, such as {@code TABLE calls}. */
    private final List<String> created = new ArrayList<>();

    private Connection connection;

    /** The way to a database. */
    @FunctionalInterface
    interface Source {
        Connection connect() throws SQLException;
    }

    /** The way from a row to an object. */
    @FunctionalInterface
    interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Creates the tables in an empty database. No constraint keeps a duplicate booking out. */
    public Tables(Database database) throws SQLException {
        this(database::connect, true);
    }

    /** Creates the tables, unless the schema has one of their names, or a table of MPREG. */
    Tables(Source source) throws SQLException {
        this(source, false);
    }

    private Tables(Source source, boolean isOwn) throws SQLException {
        this.source = source;
        connection = source.connect();
        flavour = SqlFlavour.of(connection);
        schemas = isOwn && connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
        try {
            refuseForeignTables();
            create(schema());
        } catch (SQLException | RuntimeException e) {
            drop();
            close();
            throw e;
        }
    }

    private List<String> schema() {
        List<String> all = new ArrayList<>();
        all.add("CREATE TABLE entries (id BIGINT NOT NULL PRIMARY KEY, partner INT)");
        all.add("CREATE TABLE receipts" + ROWS);
        all.add(
                "CREATE TABLE calls (kind VARCHAR(20), id BIGINT, made INT, allowed INT, notified BIGINT)");
        List<String> booked = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            all.add("CREATE TABLE " + kind.table() + ROWS);
            booked.add("SELECT * FROM " + kind.table());
            // A schedule may skip a due time, and the rules for sagas say which steps must run.
            expected.add(
                    "SELECT DISTINCT '%s' AS kind, id, partner FROM %s"
                            .formatted(kind, kind.isPosted() ? "entries" : kind.table()));
        }
        all.add("CREATE VIEW bookings AS " + String.join(" UNION ALL ", booked));
        all.add("CREATE VIEW expected AS " + String.join(" UNION ALL ", expected));
        all.addAll(SagaJudge.SCHEMA);
        all.add(ProcessTraffic.TABLE);
        all.addAll(TenantJudge.schema(schemas));
        return all;
    }

    /* A table of the ledger's own names fails its creation. */
    private void refuseForeignTables() throws SQLException {
        for (String table : OF_MPREG) {
            try {
                count(table + " WHERE 1 = 0");
            } catch (SQLException missing) {
                continue;
            }
            throw new UsageException(
                    "the schema has a table "
                            + table
                            + ", which may be in use; give the ledger an empty schema");
        }
    }

    private void create(List<String> statements) throws SQLException {
        for (String statement : statements) {
            execute(statement);
            Matcher creation = CREATION.matcher(statement.strip());
            if (creation.lookingAt()) {
                created.add(creation.group(1) + " " + creation.group(2));
            }
        }
    }

    /** Drops what this object has created, and nothing else. */
    void drop() throws SQLException {
        while (!created.isEmpty()) {
            execute("DROP " + created.removeLast());
        }
    }

    /** Creates the tables anew for another run, with those of a script of MPREG. */
    void renew(List<String> script) throws SQLException {
        drop();
        create(schema());
        create(script);
    }

    /** Empties a PostgreSQL of the test's own for another run. */
    void clear() throws SQLException {
        execute("DROP TABLE IF EXISTS " + String.join(", ", OF_MPREG));
        execute(
                "TRUNCATE entries, receipts, calls, sagas, saga_steps, saga_ends, named_steps, process_rows, "
                        + String.join(", ", TenantJudge.tableNames(schemas))
                        + ", "
                        + Stream.of(Kind.values())
                                .map(Kind::table)
                                .collect(Collectors.joining(", ")));
    }

    SqlFlavour flavour() {
        return flavour;
    }

    /** Keeps writers out of a table, until the connection that it returns is closed. */
    Connection lock(String table) throws SQLException {
        Connection holder = source.connect();
        try (Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute(flavour.lockTable().orElseThrow().formatted(table));
            return holder;
        } catch (SQLException | RuntimeException e) {
            holder.close();
            throw e;
        }
    }

    void reconnect() throws SQLException {
        connection.close();
        connection = source.connect();
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(flavour.translate(sql));
        }
    }

    /** Inserts rows such as {@code (1, 'a')} in one transaction. */
    void insert(String table, List<String> rows) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            for (String row : rows) {
                statement.addBatch("INSERT INTO " + table + " VALUES " + row);
            }
            statement.executeBatch();
        } finally {
            connection.setAutoCommit(true);
        }
    }

    /** Counts the rows of a table, which a WHERE clause may follow. */
    public long count(String from) throws SQLException {
        return number("SELECT COUNT(*) FROM " + from);
    }

    long number(String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(flavour.translate(query))) {
            result.next();
            return result.getLong(1);
        }
    }

    List<Long> numbers(String query) throws SQLException {
        return texts(query).stream().map(Long::valueOf).toList();
    }

    List<String> texts(String query) throws SQLException {
        return rows(query, row -> row.getString(1));
    }

    <T> List<T> rows(String query, Reader<T> reader) throws SQLException {
        List<T> all = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(flavour.translate(query))) {
            while (rows.next()) {
                all.add(reader.read(rows));
            }
        }
        return all;
    }

    /**
     * Counts PostgreSQL's sessions of clients that meet a condition on {@code pg_stat_activity}.
     */
    long sessions(String condition) throws SQLException {
        return count("pg_stat_activity WHERE backend_type = 'client backend' AND " + condition);
    }

    /** Sums up a query for the {@code kind} and {@code id} of the entries that break a rule. */
    List<Violation> violations(String rule, String query) throws SQLException {
        List<Violation> found = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery(
                                "SELECT kind, COUNT(*), MIN(id) FROM ("
                                        + flavour.translate(query)
                                        + ") v GROUP BY kind ORDER BY kind")) {
            while (rows.next()) {
                found.add(
                        new Violation(
                                rule,
                                Kind.valueOf(rows.getString(1)),
                                rows.getLong(2),
                                rows.getLong(3)));
            }
        }
        return found;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
