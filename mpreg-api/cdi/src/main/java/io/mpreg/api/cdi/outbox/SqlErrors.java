package io.mpreg.api.cdi.outbox;

import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The meaning of the databases' SQL states and error codes. The drivers of MySQL, Oracle and SQL
 * Server give one state to errors of all kinds, so their codes decide.
 */
final class SqlErrors {

    private static final int MAX_CAUSES = 20;
    private static final String H2_NO_RIGHTS = "90096";

    /** An unknown column or table, and a denied database, table or column. */
    private static final Set<Integer> MYSQL_SCHEMA = Set.of(1054, 1146, 1044, 1142, 1143);

    /** An unknown column or table, and a missing privilege before and since version 23. */
    private static final Set<Integer> ORACLE_SCHEMA = Set.of(904, 942, 1031, 41900);

    /** An unknown column or table, and a denied table or column. */
    private static final Set<Integer> SQL_SERVER_SCHEMA = Set.of(207, 208, 229, 230);

    /** The states of a read-only database: the standard's, Derby's two, H2's and Db2's. */
    private static final Set<String> READ_ONLY =
            Set.of("25006", "25502", "25503", "90097", "51045");

    /** The classes of states for connections, deadlocks, lacking resources and shutdowns. */
    private static final List<String> TRANSIENT = List.of("08", "40", "53", "57");

    /** The states of PostgreSQL, Derby and H2. */
    private static final Set<String> LOCK_TIMEOUTS = Set.of("55P03", "40XL1", "HYT00");

    private static final int MYSQL_LOCK_TIMEOUT = 1205;

    /** The states that the drivers give that code. SQL Server has it too, for a deadlock. */
    private static final Set<String> MYSQL_GENERAL = Set.of("HY000", "40001");

    /** The states of PostgreSQL and Db2, MariaDB, and SQL Server. */
    private static final Set<String> CANCELLED = Set.of("57014", "70100", "HY008");

    private SqlErrors() {}

    static boolean isDuplicateKey(SQLException failure, Dialect dialect) {
        int code = failure.getErrorCode();
        return switch (dialect) {
            case MYSQL -> code == 1062;
            case ORACLE -> code == 1;
            case SQL_SERVER -> code == 2601 || code == 2627;
            case H2, POSTGRESQL, DERBY, DB2 -> state(failure).equals("23505");
            // It may be compatible with any of the others.
            case OTHER ->
                    state(failure).equals("23505")
                            || (state(failure).equals("23000")
                                    && Set.of(1062, 1, 2601, 2627).contains(code));
        };
    }

    /** Returns whether a failure or one of its causes is a wait for a lock that was given up. */
    static boolean isLockTimeout(Throwable failure) {
        return chain(failure).stream()
                .anyMatch(
                        one ->
                                one instanceof SQLException sql
                                        && (LOCK_TIMEOUTS.contains(state(sql))
                                                || (sql.getErrorCode() == MYSQL_LOCK_TIMEOUT
                                                        && MYSQL_GENERAL.contains(state(sql)))));
    }

    /** Returns whether a statement was ended by its timeout. */
    static boolean isCancelled(SQLException failure) {
        return chain(failure).stream()
                .anyMatch(
                        one ->
                                one instanceof SQLTimeoutException
                                        || (one instanceof SQLException sql
                                                && CANCELLED.contains(state(sql))));
    }

    /** Returns whether a statement has failed because a table, column or privilege is missing. */
    static boolean isSchemaError(SQLException failure, Dialect dialect) {
        String state = state(failure);
        return switch (dialect) {
            case MYSQL -> MYSQL_SCHEMA.contains(failure.getErrorCode());
            case ORACLE -> ORACLE_SCHEMA.contains(failure.getErrorCode());
            case SQL_SERVER -> SQL_SERVER_SCHEMA.contains(failure.getErrorCode());
            case H2 -> state.startsWith("42") || state.equals(H2_NO_RIGHTS);
            case POSTGRESQL, DERBY, DB2, OTHER -> state.startsWith("42");
        };
    }

    static boolean isReadOnly(SQLException failure, Dialect dialect) {
        return READ_ONLY.contains(state(failure))
                || (dialect == Dialect.ORACLE && failure.getErrorCode() == 16000)
                || (dialect == Dialect.SQL_SERVER && failure.getErrorCode() == 3906)
                || chain(failure).stream()
                        .anyMatch(one -> String.valueOf(one.getMessage()).contains("read-only"));
    }

    /** Returns whether the failure or one of its causes is known to pass by itself. */
    static boolean isTransient(SQLException failure) {
        return chain(failure).stream()
                .anyMatch(
                        one ->
                                one instanceof SQLTransientException
                                        || one instanceof SQLRecoverableException
                                        || (one instanceof SQLException sql
                                                && TRANSIENT.stream()
                                                        .anyMatch(state(sql)::startsWith)));
    }

    /** Returns a failure and its causes. */
    static List<Throwable> chain(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
    }

    private static String state(SQLException failure) {
        return String.valueOf(failure.getSQLState());
    }
}
