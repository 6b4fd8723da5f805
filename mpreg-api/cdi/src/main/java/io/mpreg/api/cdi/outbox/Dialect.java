package io.mpreg.api.cdi.outbox;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** The differences between databases in their DDL and SQL. {@link SqlErrors} has their errors. */
enum Dialect {
    H2("h2"),
    POSTGRESQL("postgresql"),
    DERBY("derby"),
    MYSQL("mysql"),
    ORACLE("oracle"),
    SQL_SERVER("sqlserver"),
    DB2("db2"),
    /** An unknown database, whose tables are modelled on Derby's standard SQL. */
    OTHER("derby");

    private final String file;

    Dialect(String name) {
        this.file = "/META-INF/mpreg/ddl/" + name + ".sql";
    }

    static Dialect of(Connection connection) throws SQLException {
        return named(connection.getMetaData().getDatabaseProductName());
    }

    /** Returns the dialect of a product, as its driver names it. */
    static Dialect named(String product) {
        return switch (product) {
            case "H2" -> H2;
            case "PostgreSQL" -> POSTGRESQL;
            case "Apache Derby" -> DERBY;
            case "MySQL", "MariaDB" -> MYSQL;
            case "Oracle" -> ORACLE;
            case "Microsoft SQL Server" -> SQL_SERVER;
            // The name ends with the platform, as in DB2/LINUXX8664.
            default -> product.startsWith("DB2") ? DB2 : OTHER;
        };
    }

    /** Returns whether MPREG runs the script itself. It runs only the scripts that are tested. */
    boolean createsTables() {
        return this == H2 || this == POSTGRESQL || this == DERBY || this == MYSQL;
    }

    /** Returns whether a transaction is known to go on after one of its statements has failed. */
    boolean survivesFailure() {
        return this != POSTGRESQL && this != OTHER;
    }

    /**
     * Returns the clause that lets the database stop a query after some rows. Without one, the
     * driver applies the statement's maximum.
     */
    String limit(int rows) {
        return switch (this) {
            case H2, POSTGRESQL, DERBY, DB2 -> " FETCH FIRST " + rows + " ROWS ONLY";
            case MYSQL -> " LIMIT " + rows;
            case ORACLE, SQL_SERVER, OTHER -> "";
        };
    }

    /** Returns the expression for the number of bytes in a binary column; 0 if none is known. */
    String size(String column) {
        return switch (this) {
            case H2, POSTGRESQL, MYSQL -> "OCTET_LENGTH(" + column + ")";
            case DERBY, ORACLE, DB2 -> "LENGTH(" + column + ")";
            case SQL_SERVER -> "DATALENGTH(" + column + ")";
            case OTHER -> "0";
        };
    }

    /** Returns the start of a condition by which a commit does not wait for the disk, if any. */
    String unforced() {
        return this == POSTGRESQL
                ? "(SELECT set_config('synchronous_commit', 'off', true)) IS NOT NULL AND "
                : "";
    }

    /** Returns whether a change of a list of keys is known to wait for no other row. */
    boolean findsListsByKey() {
        return createsTables() || this == ORACLE;
    }

    /** Returns the length of a text in the unit of this database's text columns. */
    int length(String text) {
        return switch (this) {
            case H2, DERBY, SQL_SERVER -> text.length();
            case POSTGRESQL, MYSQL, ORACLE, OTHER -> text.codePointCount(0, text.length());
            case DB2 -> text.getBytes(StandardCharsets.UTF_8).length;
        };
    }

    /** Returns the statements that create a table and its indexes. */
    List<String> create(String table) {
        return Arrays.stream(ddl().replaceAll("--.*", "").split(";"))
                .map(String::strip)
                .filter(statement -> statement.contains(table))
                .toList();
    }

    /** Returns the place of its script in the API's jar. */
    String script() {
        return file.substring(1);
    }

    /** Returns the script that creates all tables. */
    String ddl() {
        try (InputStream in =
                Objects.requireNonNull(Dialect.class.getResourceAsStream(file), file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
