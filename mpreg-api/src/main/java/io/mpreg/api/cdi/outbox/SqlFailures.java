package io.mpreg.api.cdi.outbox;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.config.TransactionSettings;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The translation of a data source's failures to errors with a remedy.
 *
 * @param name the JNDI name of the data source
 */
record SqlFailures(String name) {

    private static final int MAX_CAUSES = 20;
    private static final String H2_NO_RIGHTS = "90096";

    /** The SQL states of a read-only database: standard, Derby's two, and H2's. */
    private static final Set<String> READ_ONLY = Set.of("25006", "25502", "25503", "90097");

    /** The error codes of a duplicate key in MySQL, Oracle and SQL Server. */
    private static final Set<Integer> DUPLICATE_KEY = Set.of(1062, 1, 2601, 2627);

    /** The servers' texts for a second connection in a one-phase transaction. */
    private static final Pattern NOT_SHARED =
            Pattern.compile("(?i)enlist|1PC|ARJUNA016154|IJ000457|IJ000461|J2CA0030E");

    static boolean isDuplicateKey(SQLException failure) {
        return state(failure).equals("23505")
                || (state(failure).equals("23000")
                        && DUPLICATE_KEY.contains(failure.getErrorCode()));
    }

    /** Returns whether a table, a column or a privilege is missing. */
    static boolean isSchemaError(SQLException failure) {
        return state(failure).startsWith("42")
                || state(failure).startsWith("S000")
                || state(failure).equals(H2_NO_RIGHTS);
    }

    private static String state(SQLException failure) {
        return String.valueOf(failure.getSQLState());
    }

    MpregException translate(SQLException failure, Dialect dialect) {
        String text = describe(failure);
        if (isReadOnly(failure)) {
            return misconfigured(
                    "is read-only ("
                            + text
                            + "); name the data source that the application writes to",
                    failure);
        }
        if (NOT_SHARED.matcher(text).find()) {
            return misconfigured(
                    "cannot share the connection of the application's transaction ("
                            + text
                            + "); name the data source that the application works with, and use it through a shareable reference, without a user or isolation level of its own; or make it an XA data source",
                    failure);
        }
        if (isSchemaError(failure)) {
            return noTables(failure, dialect);
        }
        return error(
                ErrorCode.STORAGE,
                "has failed (" + text + "); check the database, and repeat the transaction",
                failure);
    }

    MpregException noTables(SQLException failure, Dialect dialect) {
        return misconfigured(
                (isReadOnly(failure) ? "is read-only and " : "")
                        + "lacks MPREG's tables or the right to use them ("
                        + describe(failure)
                        + "); create them, and grant SELECT, INSERT, UPDATE and DELETE:\n"
                        + dialect.ddl(),
                failure);
    }

    MpregException misconfigured(String problem, @Nullable Throwable cause) {
        return error(ErrorCode.BAD_CONFIGURATION, problem, cause);
    }

    MpregException error(ErrorCode code, String problem, @Nullable Throwable cause) {
        return MpregException.of(
                code,
                "data source '" + name + "' of " + TransactionSettings.OUTBOX + " " + problem,
                Map.of("key", TransactionSettings.OUTBOX, "dataSource", name),
                cause);
    }

    private static boolean isReadOnly(SQLException failure) {
        return READ_ONLY.contains(state(failure)) || describe(failure).contains("read-only");
    }

    private static String describe(Throwable failure) {
        StringBuilder text = new StringBuilder();
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            String line = Objects.toString(cause.getMessage(), "").lines().findFirst().orElse("");
            if (text.indexOf(line) < 0) {
                text.append(text.isEmpty() ? "" : ": ").append(line);
            }
            cause = cause.getCause();
        }
        return text.toString();
    }
}
