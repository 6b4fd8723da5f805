package io.mpreg.api.cdi.outbox;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.outbox.OutboxTable.Row;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The transfer of committed rows to the node. One local transaction locks a batch, delivers it and
 * deletes it. A crash leaves the rows, and the node recognises their ids when they come again.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class OutboxRelay {

    private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());

    /** The most destinations that are held back singly. Beyond that, all rows wait. */
    private static final int MAX_HELD = 500;

    private static final Set<ErrorCode> FINAL =
            Set.of(
                    ErrorCode.BAD_REQUEST,
                    ErrorCode.BAD_GRAPH,
                    ErrorCode.FORBIDDEN,
                    ErrorCode.NOT_FOUND,
                    ErrorCode.CONFLICT,
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    ErrorCode.CONVERSION,
                    ErrorCode.UNKNOWN_FUNCTION,
                    ErrorCode.UNRESOLVABLE_REFERENCE,
                    ErrorCode.CALL_TIMED_OUT);

    private final Database database;
    private final OutboxTable table;
    private final Set<String> held = new HashSet<>();
    private Set<String> heldBefore = Set.of();

    OutboxRelay(Database database, OutboxTable table) {
        this.database = database;
        this.table = table;
    }

    /** The node, as the relay sees it. */
    @FunctionalInterface
    interface Receiver {
        /**
         * Delivers operations with the permissions of their sender, and returns the refusals by id.
         */
        Map<Ulid, MpregException> deliver(Identity caller, List<DeferredOperation> operations);
    }

    /** Returns whether the node would refuse the operation again. */
    static boolean isFinal(MpregException refusal) {
        return FINAL.contains(refusal.code());
    }

    /** Tries the destinations again that had no room. */
    void releaseHeld() {
        heldBefore = Set.copyOf(held);
        held.clear();
    }

    /** Relays one batch, and returns whether there may be more. */
    boolean relay(Receiver node) {
        return held.size() < MAX_HELD && database.local(connection -> relayBatch(connection, node));
    }

    private boolean relayBatch(Connection connection, Receiver node) throws SQLException {
        List<Row> due = table.due(connection, database.dialect(), held);
        List<Row> locked = table.lock(connection, due);
        List<Row> taken = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= locked.size(); end++) {
            if (end == locked.size()
                    || !locked.get(end).caller().equals(locked.get(start).caller())) {
                taken.addAll(deliver(connection, node, locked.subList(start, end)));
                start = end;
            }
        }
        table.delete(connection, taken);
        return !due.isEmpty();
    }

    /** Delivers rows of one caller, and returns those that the node has taken. */
    private List<Row> deliver(Connection connection, Receiver node, List<Row> rows)
            throws SQLException {
        Map<Row, DeferredOperation> operations = new LinkedHashMap<>();
        for (Row row : rows) {
            if (held.contains(row.destination())) {
                continue;
            }
            try {
                operations.put(row, DeferredOperation.fromBytes(row.body()));
            } catch (MpregException e) {
                setAside(connection, row, e);
            }
        }
        List<Row> taken = new ArrayList<>();
        if (operations.isEmpty()) {
            return taken;
        }
        Map<Ulid, MpregException> refusals =
                node.deliver(rows.get(0).caller(), List.copyOf(operations.values()));
        for (Map.Entry<Row, DeferredOperation> entry : operations.entrySet()) {
            MpregException refusal = refusals.get(entry.getValue().id());
            if (refusal == null) {
                taken.add(entry.getKey());
            } else if (isFinal(refusal)) {
                setAside(connection, entry.getKey(), refusal);
            } else {
                hold(entry.getKey().destination(), refusal);
            }
        }
        return taken;
    }

    private void hold(String destination, MpregException refusal) {
        if (held.add(destination) && !heldBefore.contains(destination)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the outbox holds back its rows for {0} until the node accepts them: {1}",
                    destination,
                    describe(refusal));
        }
    }

    private void setAside(Connection connection, Row row, MpregException refusal)
            throws SQLException {
        table.refuse(connection, row, describe(refusal));
        LOG.log(
                System.Logger.Level.ERROR,
                "the committed row with SEQ {0} for {1} is refused and stays in MPREG_OUTBOX; set its REFUSAL to NULL to send it again, or delete it: {2}",
                String.valueOf(row.sequence()),
                row.destination(),
                describe(refusal));
    }

    private static String describe(MpregException refusal) {
        return (refusal.code().id() + ": " + refusal.getMessage()).replaceAll("\\p{Cntrl}", " ");
    }
}
