package io.mpreg.api.cdi.outbox;

import io.mpreg.api.Ulid;
import io.mpreg.wire.Millis;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;

/**
 * The table {@code MPREG_INBOX}, with the messages that each consumer group has processed.
 *
 * @param clock the wall clock
 * @param retention the time for which a row is kept
 */
record InboxTable(InstantSource clock, Duration retention) {

    /** The span of expiry times that one purge deletes, which bounds its transaction. */
    private static final long PURGE_SPAN_MS = 60_000;

    /**
     * Records a message. The insert waits for another transaction that has recorded the same one.
     *
     * @return false if the group has processed it already
     */
    boolean insert(Connection connection, String queue, String group, Ulid id) throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement(
                        "INSERT INTO MPREG_INBOX (ID, RECEIVER, EXPIRES) VALUES (?, ?, ?)")) {
            insert.setString(1, id.toString());
            insert.setString(2, group.isEmpty() ? queue : queue + " " + group);
            insert.setLong(3, clock.millis() + Millis.of(retention));
            insert.executeUpdate();
            return true;
        } catch (SQLException e) {
            if (SqlFailures.isDuplicateKey(e)) {
                return false;
            }
            throw e;
        }
    }

    /** Deletes the oldest expired rows, and returns whether there may be more. */
    boolean purge(Connection connection) throws SQLException {
        long now = clock.millis();
        long until;
        try (Statement query = connection.createStatement();
                ResultSet oldest = query.executeQuery("SELECT MIN(EXPIRES) FROM MPREG_INBOX")) {
            if (!oldest.next() || oldest.getLong(1) > now || oldest.wasNull()) {
                return false;
            }
            until = Math.min(now, oldest.getLong(1) + PURGE_SPAN_MS);
        }
        try (PreparedStatement delete =
                connection.prepareStatement("DELETE FROM MPREG_INBOX WHERE EXPIRES <= ?")) {
            delete.setLong(1, until);
            delete.executeUpdate();
        }
        return until < now;
    }
}
