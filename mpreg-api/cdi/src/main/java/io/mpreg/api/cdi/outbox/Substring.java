package io.mpreg.api.cdi.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** The forms of the SQL expression for some characters of a column. */
enum Substring {
    SHORT("SUBSTR(%s, %s, %s)"),
    LONG("SUBSTRING(%s, %s, %s)"),
    STANDARD("SUBSTRING(%s FROM %s FOR %s)");

    private final String form;

    Substring(String form) {
        this.form = form;
    }

    /** Returns the form of a database. An unknown one is asked, once it has the outbox's table. */
    static Substring of(Connection connection, Dialect dialect) throws SQLException {
        return switch (dialect) {
            case H2, POSTGRESQL, MYSQL, DERBY, ORACLE, DB2 -> SHORT;
            case SQL_SERVER -> LONG;
            case OTHER ->
                    SHORT.works(connection) ? SHORT : LONG.works(connection) ? LONG : STANDARD;
        };
    }

    private boolean works(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT " + of("ORIGIN", 1, 1) + " FROM MPREG_OUTBOX WHERE 1 = 0");
            return true;
        } catch (SQLException e) {
            if (SqlErrors.isTransient(e)) {
                throw e;
            }
            return false;
        }
    }

    /** Returns the expression. The first character has the position 1. */
    String of(String column, int first, int length) {
        return form.formatted(column, first, length);
    }
}
