package io.mpreg.network.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The ways in which a database confirms a commit that its standby lacks, and what the vote does
 * about each. A promotion of that standby would let both nodes win the same turn.
 */
final class VoteDurability {

    private static final String RAISE_TO_ON =
            "(SELECT set_config('synchronous_commit', CASE WHEN s IN ('off', 'local') THEN 'on' ELSE s END, true) FROM current_setting('synchronous_commit') s) IS NOT NULL";

    private static final String SEMI_SYNCHRONOUS =
            "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('rpl_semi_sync_master_enabled', 'rpl_semi_sync_source_enabled') AND Value = 'ON'";

    private static final String IN_STEP =
            "SHOW GLOBAL STATUS WHERE Variable_name IN ('Rpl_semi_sync_master_status', 'Rpl_semi_sync_source_status') AND Value = 'ON'";

    private static final String BARRIER =
            "INSERT INTO MPREG_VOTE (TURN, HOLDER, ID) VALUES (1, 0, '#barrier') ON DUPLICATE KEY UPDATE TURN = TURN + 1";

    private VoteDurability() {}

    /**
     * Returns an insert of three values, or an update, that PostgreSQL confirms only when it lasts.
     */
    static String lasting(Connection connection, String write) throws SQLException {
        if (!product(connection).equals("PostgreSQL")) {
            return write;
        }
        return write.startsWith("INSERT")
                ? write.replace("VALUES (?, ?, ?)", "SELECT ?, ?, ? WHERE " + RAISE_TO_ON)
                : write + " AND " + RAISE_TO_ON;
    }

    /**
     * Returns whether a standby of MariaDB or MySQL may lack what this connection has just read.
     * Semi-synchronous replication gives up after a timeout, and may show a row before that. So
     * this waits for a later write, and then asks whether the standby is still in step.
     */
    static boolean hasFallenBack(Connection connection) throws SQLException {
        if (!product(connection).matches("MariaDB|MySQL")
                || !hasRow(connection, SEMI_SYNCHRONOUS)) {
            return false;
        }
        try (PreparedStatement barrier = connection.prepareStatement(BARRIER)) {
            // A cancelled wait would prove nothing.
            barrier.setQueryTimeout(0);
            barrier.executeUpdate();
        }
        return !hasRow(connection, IN_STEP);
    }

    private static String product(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseProductName();
    }

    private static boolean hasRow(Connection connection, String sql) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql);
                ResultSet rows = query.executeQuery()) {
            return rows.next();
        }
    }
}
