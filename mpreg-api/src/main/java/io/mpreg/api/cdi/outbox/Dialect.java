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

/** The differences between databases: the DDL, and the clause that limits a query. */
enum Dialect {
    H2("h2"),
    POSTGRESQL("postgresql"),
    DERBY("derby"),
    MYSQL("mysql"),
    /** A database whose administrator creates the tables, modelled on Derby's standard SQL. */
    OTHER("derby");

    private final String file;

    Dialect(String name) {
        this.file = "/META-INF/mpreg/ddl/" + name + ".sql";
    }

    static Dialect of(Connection connection) throws SQLException {
        return switch (connection.getMetaData().getDatabaseProductName()) {
            case "H2" -> H2;
            case "PostgreSQL" -> POSTGRESQL;
            case "Apache Derby" -> DERBY;
            case "MySQL", "MariaDB" -> MYSQL;
            default -> OTHER;
        };
    }

    /** Returns the clause that lets the database stop a query after some rows. */
    String limit(int rows) {
        return switch (this) {
            case H2, POSTGRESQL, DERBY -> " FETCH FIRST " + rows + " ROWS ONLY";
            case MYSQL -> " LIMIT " + rows;
            case OTHER -> "";
        };
    }

    /** Returns the statements that create a table and its indexes. */
    List<String> create(String table) {
        return Arrays.stream(ddl().replaceAll("--.*", "").split(";"))
                .map(String::strip)
                .filter(statement -> statement.contains(table))
                .toList();
    }

    /** Returns the script that creates both tables. */
    String ddl() {
        try (InputStream in =
                Objects.requireNonNull(Dialect.class.getResourceAsStream(file), file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
