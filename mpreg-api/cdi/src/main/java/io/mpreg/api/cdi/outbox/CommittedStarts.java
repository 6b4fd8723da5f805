package io.mpreg.api.cdi.outbox;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.text.LogText;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The starts of workflows that any server of the application has committed, and that are still in
 * the outbox.
 *
 * <p><b>Threads.</b> Thread-safe. The query runs on another thread, outside the caller's
 * transaction, which may read an old snapshot, use another database, or have ended.
 */
public final class CommittedStarts {
    private static final long PATIENCE_S = 10;

    private final Database database;
    private final OutboxTable table;
    private final Executor apart;

    CommittedStarts(Database database, OutboxTable table, Executor apart) {
        this.database = database;
        this.table = table;
        this.apart = apart;
    }

    /**
     * Returns whether the outbox has the start of a workflow, unless the node has refused that for
     * good.
     */
    public boolean includes(String workflow) {
        try {
            return CompletableFuture.supplyAsync(
                            () ->
                                    database.local(
                                            connection ->
                                                    search(
                                                            connection,
                                                            database.dialect(),
                                                            table,
                                                            workflow)),
                            apart)
                    .get(PATIENCE_S, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unread(workflow, e);
        } catch (ExecutionException | TimeoutException e) {
            throw unread(workflow, e);
        }
    }

    /** Works like {@link #includes} on the calling thread. */
    static boolean search(
            Connection connection, Dialect dialect, OutboxTable table, String workflow)
            throws SQLException {
        List<Object> values = new ArrayList<>(List.of(OutboxTable.fitName("CALL " + workflow)));
        String sql =
                "SELECT BODY FROM MPREG_OUTBOX WHERE DESTINATION = ? AND REFUSAL IS NULL AND "
                        + table.ofApplication(values)
                        // Derby would wait for the rows that the caller's own transaction has
                        // locked.
                        + (dialect == Dialect.DERBY ? " WITH UR" : "");
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            OutboxTable.bind(query, values);
            try (ResultSet result = query.executeQuery()) {
                while (result.next()) {
                    if (starts(result.getBytes(1), workflow)) {
                        return true;
                    }
                }
                return false;
            }
        }
    }

    /* Signals and cancellations have the same destination, but ids of their own. */
    private static boolean starts(byte[] body, String workflow) {
        try {
            return DeferredOperation.fromBytes(body).target().equals(workflow);
        } catch (MpregRequestException damaged) {
            // The relay sets such a row aside.
            return false;
        }
    }

    private static MpregException unread(String workflow, Exception failure) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "the start of workflow '"
                        + LogText.of(workflow)
                        + "' may be in the outbox, which cannot be read now; check the database, and that its pool has a spare connection",
                Map.of("requestId", workflow),
                failure);
    }
}
