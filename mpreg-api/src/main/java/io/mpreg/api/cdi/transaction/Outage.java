package io.mpreg.api.cdi.transaction;

import io.mpreg.api.MpregConfigException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The share of a database's availability in a failure of the application. JDBC and JTA are matched
 * by name, because they may be absent.
 */
public enum DatabaseOutage {
    /** The failure has another cause. */
    NONE,

    /** A connection broke while it was in use. A statement can cause that too. */
    CONNECTION_LOST,

    /** The database accepts no connection. */
    UNREACHABLE;

    private static final String SQL_EXCEPTION = "java.sql.SQLException";
    private static final String POOL_EXCEPTION = "jakarta.resource.ResourceException";

    /** The standard SQL states of a refused connection, and PostgreSQL's: starting, and full. */
    private static final Set<String> REFUSED = Set.of("08001", "08004", "57P03", "53300");

    /** The standard class of connection exceptions, and PostgreSQL's shutdown and crash. */
    private static final List<String> LOST = List.of("08", "57P01", "57P02");

    private static final List<String> CONNECTION_EXCEPTIONS =
            List.of(
                    "java.sql.SQLTransientConnectionException",
                    "java.sql.SQLNonTransientConnectionException",
                    "java.sql.SQLRecoverableException");

    /** The failures of a commit whose outcome the server does not know. */
    private static final List<String> DOUBTFUL_COMMITS =
            List.of(
                    "jakarta.transaction.HeuristicMixedException",
                    "jakarta.transaction.SystemException");

    /** Judges a failure by its causes. */
    public static DatabaseOutage of(Throwable failure) {
        List<Throwable> causes = RootCause.chain(failure);
        if (causes.stream().anyMatch(MpregConfigException.class::isInstance)) {
            return NONE;
        }
        List<String> states = sqlStates(causes).toList();
        if (states.isEmpty()) {
            return has(causes, DOUBTFUL_COMMITS) ? CONNECTION_LOST : NONE;
        }
        if (states.stream().anyMatch(REFUSED::contains)
                || causes.stream().anyMatch(DatabaseOutage::isFailedConnect)) {
            return UNREACHABLE;
        }
        // WildFly's pool gives no state when it is exhausted, or cannot enlist a broken connection.
        if (states.stream().allMatch(String::isEmpty) && has(causes, List.of(POOL_EXCEPTION))) {
            return CONNECTION_LOST;
        }
        return states.stream().anyMatch(state -> LOST.stream().anyMatch(state::startsWith))
                        || has(causes, CONNECTION_EXCEPTIONS)
                ? CONNECTION_LOST
                : NONE;
    }

    /** Returns whether a failure stems from JDBC. */
    static boolean isSqlFailure(Throwable failure) {
        return has(RootCause.chain(failure), List.of(SQL_EXCEPTION));
    }

    private static boolean isFailedConnect(Throwable cause) {
        return cause instanceof ConnectException
                || cause instanceof NoRouteToHostException
                || cause instanceof UnknownHostException;
    }

    private static boolean has(List<Throwable> causes, List<String> types) {
        return causes.stream()
                .anyMatch(
                        cause ->
                                types.stream()
                                        .anyMatch(
                                                type ->
                                                        ServerInternals.typeOf(cause, type)
                                                                != null));
    }

    private static Stream<String> sqlStates(List<Throwable> causes) {
        return causes.stream()
                .flatMap(
                        cause ->
                                Stream.ofNullable(ServerInternals.typeOf(cause, SQL_EXCEPTION))
                                        .map(type -> sqlState(cause, type)));
    }

    private static String sqlState(Throwable cause, Class<?> type) {
        try {
            return Objects.toString(type.getMethod("getSQLState").invoke(cause), "");
        } catch (ReflectiveOperationException e) {
            return "";
        }
    }
}
