package io.mpreg.api.cdi.outbox;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.outbox.OutboxRow.Head;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.transaction.RefusalKind;
import io.mpreg.wire.transaction.TimeLeft;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * The transfer of committed rows to the node. One local transaction locks a batch, delivers it and
 * deletes it. A crash leaves the rows, and the node recognises their ids when they come again.
 * Another node would not, so a row stays with its server as long as that server works.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class OutboxRelay {

    private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());

    /** The most destinations that are held back singly. Beyond that, all rows wait. */
    private static final int MAX_HELD = 500;

    /** The rows that a search returns while they are large. InnoDB reads a body to measure it. */
    private static final int LARGE_ROWS = 16;

    /** The time in which the other servers' relays notice that the database is back. */
    private static final long RECOVERY_MS = 2 * RelayLoop.MAX_RETRY_MS;

    private final Database database;
    private final OutboxTable table;
    private final LongSupplier millis;
    private final KeyOrder order;
    private final Edition edition;
    private final Set<String> held = new HashSet<>();
    private Set<String> heldBefore = Set.of();

    /** The rows whose messages the node has, but their queues not yet, in the order of locking. */
    private final Set<Long> parked = new TreeSet<>();

    private boolean renewalDue;
    private int limit = OutboxTable.BATCH_ROWS;
    private long takeoverFrom = Long.MIN_VALUE;
    private long pauseMs = Long.MAX_VALUE;

    /**
     * Creates the relay.
     *
     * @param millis a monotonic clock
     */
    OutboxRelay(Database database, OutboxTable table, LongSupplier millis, Edition edition) {
        this.edition = edition;
        this.database = database;
        this.table = table;
        this.millis = millis;
        this.order = new KeyOrder(database, table, millis);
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
        return RefusalKind.isFinal(refusal, ErrorCode.PROTOCOL);
    }

    /** Tries the destinations again that had no room. */
    void releaseHeld() {
        heldBefore = Set.copyOf(held);
        held.clear();
        renewalDue = true;
    }

    /** Returns the most milliseconds to wait after the last search has found nothing. */
    long pauseMs() {
        return pauseMs;
    }

    /** Relays one batch, and returns whether there may be more. */
    boolean relay(Receiver node) {
        long now = millis.getAsLong();
        Set<String> except = new HashSet<>(order.paused(now));
        except.addAll(held);
        pauseMs = order.nextMs(now);
        try {
            if (renewalDue && !parked.isEmpty()) {
                database.local(connection -> table.renew(connection, List.copyOf(parked)))
                        .forEach(parked::remove);
            }
            renewalDue = false;
            return except.size() < MAX_HELD
                    && database.local(connection -> relayBatch(connection, node, except, now));
        } catch (MpregStorageException e) {
            // Rows that have aged while the database was away do not prove their server dead.
            takeoverFrom = millis.getAsLong() + RECOVERY_MS;
            throw e;
        }
    }

    private boolean relayBatch(Connection connection, Receiver node, Set<String> except, long now)
            throws SQLException {
        List<Head> due =
                table.due(connection, database.dialect(), now >= takeoverFrom, except, limit);
        List<OutboxRow> batch = table.read(connection, due);
        limit =
                batch.size() < Math.min(due.size(), LARGE_ROWS)
                        ? LARGE_ROWS
                        : OutboxTable.BATCH_ROWS;
        List<OutboxRow> locked = table.lock(connection, order.ready(connection, batch, held));
        List<OutboxRow> finished = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= locked.size(); end++) {
            if (end == locked.size() || !locked.get(end).caller.equals(locked.get(start).caller)) {
                finished.addAll(deliver(connection, node, locked.subList(start, end)));
                start = end;
            }
        }
        table.delete(connection, finished);
        return !due.isEmpty();
    }

    /**
     * Delivers rows of one caller, and returns those that the node has taken or that have expired.
     */
    private List<OutboxRow> deliver(Connection connection, Receiver node, List<OutboxRow> rows)
            throws SQLException {
        long now = table.clock().millis();
        Map<OutboxRow, DeferredOperation> operations = new LinkedHashMap<>();
        List<OutboxRow> finished = new ArrayList<>();
        for (OutboxRow row : rows) {
            if (held.contains(row.head.destination())) {
                continue;
            }
            if (row.damage().isPresent()) {
                setAside(connection, row.head, row.damage().get());
                continue;
            }
            long age =
                    edition.has(EditionOption.TIMES_FROM_SEND)
                            ? now - row.operation().id().millis()
                            : 0;
            if (TimeLeft.isExpired(row.operation(), age)) {
                finished.add(row);
            } else {
                operations.put(row, TimeLeft.of(row.operation(), age));
            }
        }
        Map<Ulid, MpregException> refusals =
                operations.isEmpty()
                        ? Map.of()
                        : node.deliver(rows.get(0).caller, List.copyOf(operations.values()));
        reportExpired(finished);
        List<Long> newlyParked = new ArrayList<>();
        for (OutboxRow row : operations.keySet()) {
            MpregException refusal = refusals.get(row.operation().id());
            if (refusal == null) {
                finished.add(row);
            } else if (isFinal(refusal)) {
                setAside(connection, row.head, refusal);
            } else {
                hold(row.head.destination(), refusal);
                if (Boolean.TRUE.equals(refusal.details().get("uncertain"))
                        && parked.add(row.head.sequence())) {
                    newlyParked.add(row.head.sequence());
                }
            }
        }
        table.renew(connection, newlyParked);
        return finished;
    }

    private static void reportExpired(List<OutboxRow> rows) {
        if (!rows.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the outbox drops {0} rows whose time to live has ended; the first is for {1}",
                    rows.size(),
                    rows.get(0).head.destination());
        }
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

    private void setAside(Connection connection, Head row, MpregException refusal)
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
