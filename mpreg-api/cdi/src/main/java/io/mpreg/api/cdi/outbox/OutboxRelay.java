package io.mpreg.api.cdi.outbox;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.outbox.OutboxRow.Head;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Millis;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.transaction.OutboxOrder;
import io.mpreg.wire.transaction.TimeLeft;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The transfer of committed rows to the node. One local transaction locks a batch, delivers it and
 * deletes it. A crash leaves the rows, and the node recognises their ids when they come again.
 * Another node would not, so a row stays with its server as long as that server works.
 *
 * <p>A batch comes from {@link RowsInMemory} while no earlier row is left in the table. The table
 * is searched otherwise, and once a second for the rows of other servers and of operators.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class OutboxRelay {

    private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());

    /** The pause between the tries of a refused row. */
    private static final long HOLD_MS = 1000;

    private static final long MAX_REST_MS = 250;

    /** The rows that a search returns while they are large. InnoDB reads a body to measure it. */
    private static final int LARGE_ROWS = 16;

    /** The time in which the other servers' relays notice that the database is back. */
    private static final long RECOVERY_MS = 2 * RelayLoop.MAX_RETRY_MS;

    private final Database database;
    private final OutboxTable table;
    private final RowsInMemory memory;
    private final LongSupplier millis;
    private final KeyOrder order;
    private final Edition edition;
    private final DueRows due;

    /** The rows whose messages the node has, but their queues not yet, in the order of locking. */
    private final Set<Long> parked = new TreeSet<>();

    private long nextRelease = Long.MIN_VALUE;
    private long nextSearch = Long.MIN_VALUE;
    private long nextRenewal = Long.MIN_VALUE;

    /** The time from which a batch comes from the table even if memory has all own rows. */
    private long nextPoll = Long.MIN_VALUE;

    /** Whether the table may have rows that must go before those in memory. */
    private boolean behind = true;

    /** Whether the last batch had a row that was refused again. */
    private boolean refusedAgain;

    private int limit = OutboxTable.BATCH_ROWS;
    private long takeoverFrom = Long.MIN_VALUE;
    private long pauseMs = Long.MAX_VALUE;

    /**
     * Creates the relay.
     *
     * @param routes the client that explains topics
     * @param millis a monotonic clock
     */
    OutboxRelay(
            Database database,
            OutboxTable table,
            RowsInMemory memory,
            Supplier<MpregClient> routes,
            LongSupplier millis,
            Edition edition) {
        this.edition = edition;
        this.database = database;
        this.table = table;
        this.memory = memory;
        this.millis = millis;
        this.order = new KeyOrder(database, table, new SharedReceivers(routes, millis));
        this.due = new DueRows(database, table, millis);
    }

    /**
     * The outcome of a batch.
     *
     * @param found whether there may be more to do at once
     * @param leavesRows whether the table may have older rows that are not in memory
     */
    private record Batch(boolean found, boolean leavesRows) {}

    /** The node, as the relay sees it. */
    @FunctionalInterface
    interface Receiver {
        /**
         * Delivers operations with the permissions of their sender, and returns the refusals by id.
         */
        Map<Ulid, MpregException> deliver(Identity caller, List<DeferredOperation> operations);
    }

    /** Returns the most milliseconds to wait after the last search has found nothing. */
    long pauseMs() {
        return pauseMs;
    }

    /** Relays one batch, and returns whether there may be more. */
    boolean relay(Receiver node) {
        long now = millis.getAsLong();
        if (now < nextSearch) {
            pauseMs = nextSearch - now;
            return false;
        }
        if (now >= nextRelease) {
            nextRelease = now + HOLD_MS;
            due.release();
        }
        pauseMs = due.nextMs(now);
        try {
            if (now >= nextRenewal) {
                if (edition.has(EditionOption.VERSIONLESS_NAME)) {
                    database.local(table.names()::refresh);
                }
                if (!parked.isEmpty()) {
                    database.local(connection -> table.renew(connection, List.copyOf(parked)))
                            .forEach(parked::remove);
                }

                nextRenewal = now + Millis.of(table.takeover()) / 4;
            }
            refusedAgain = false;
            boolean more = relayBatch(node, now);
            if (refusedAgain) {
                // Refused rows are the oldest, so slow refusals would leave no time for the others.
                nextRelease += 2 * (millis.getAsLong() - now);
            }
            return more;
        } catch (MpregStorageException e) {
            // Rows that have aged while the database was away do not prove their server dead.
            takeoverFrom = millis.getAsLong() + RECOVERY_MS;
            throw e;
        }
    }

    private boolean relayBatch(Receiver node, long now) {
        Optional<List<OutboxRow>> known =
                behind || now >= nextPoll
                        ? Optional.empty()
                        : memory.take(now).filter(this::areYoung);
        if (known.filter(List::isEmpty).isPresent()) {
            pauseMs = Math.min(nextPoll - now, memory.patienceMs(now));
            return false;
        }
        boolean wasBehind = behind;
        behind = true;
        // The relay has caught up only when the deletions are committed.
        Batch batch =
                database.local(
                        connection ->
                                known.isPresent()
                                        ? fromMemory(connection, node, known.get(), now)
                                        : fromTable(connection, node, wasBehind, now));
        behind = batch.leavesRows;
        return batch.found;
    }

    /* After a long transaction, other servers compete for its rows. */
    private boolean areYoung(List<OutboxRow> rows) {
        long oldest = table.clock().millis() - Millis.of(table.takeover()) / 2;
        return rows.stream().allMatch(row -> row.head.created() >= oldest);
    }

    private Batch fromMemory(Connection connection, Receiver node, List<OutboxRow> rows, long now)
            throws SQLException {
        List<OutboxRow> ready = order.ready(connection, rows, now, due::pause);
        int locked = table.lockOwn(connection, database.dialect(), heads(ready));
        return new Batch(true, transfer(connection, node, ready.subList(0, locked)) < rows.size());
    }

    private Batch fromTable(Connection connection, Receiver node, boolean wasBehind, long now)
            throws SQLException {
        nextPoll = now + RelayLoop.POLL_MS;
        boolean restIsInMemory = memory.searchBegins() && !wasBehind;
        boolean passesRows = due.passesRows(now);
        Optional<List<Head>> found = due.next(connection, now >= takeoverFrom, limit, now);
        List<Head> heads = found.orElse(List.of());
        for (Head head : heads) {
            restIsInMemory &= memory.remove(head.sequence());
        }
        List<OutboxRow> batch = table.read(connection, heads);
        if (table.nameWorkflows(connection, batch)) {
            return new Batch(true, true);
        }
        boolean caughtUp =
                heads.isEmpty()
                        ? found.isEmpty()
                        : heads.size() < limit && batch.size() == heads.size();
        limit =
                batch.size() < Math.min(heads.size(), LARGE_ROWS)
                        ? LARGE_ROWS
                        : OutboxTable.BATCH_ROWS;
        List<OutboxRow> ready = order.ready(connection, batch, now, due::pause);
        if (due.hasRefused() && caughtUp) {
            // The database passes over all refused rows in each search. A rest lets several commits
            // share the next one.
            long searched = millis.getAsLong();
            nextSearch = searched + Math.min(MAX_REST_MS, 3 * (searched - now));
        }
        int locked =
                restIsInMemory && areYoung(ready)
                        ? table.lockOwn(connection, database.dialect(), heads(ready))
                        : table.lock(connection, database.dialect(), heads(ready));
        int finished = transfer(connection, node, ready.subList(0, locked));
        return new Batch(
                found.isPresent(),
                passesRows || finished < heads.size() || !(caughtUp || restIsInMemory));
    }

    private static List<Head> heads(List<OutboxRow> rows) {
        return rows.stream().map(row -> row.head).toList();
    }

    /** Delivers locked rows, deletes those that are finished, and returns their number. */
    private int transfer(Connection connection, Receiver node, List<OutboxRow> locked)
            throws SQLException {
        OutboxOrder refused = new OutboxOrder();
        List<OutboxRow> finished = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= locked.size(); end++) {
            if (end == locked.size() || !locked.get(end).caller.equals(locked.get(start).caller)) {
                finished.addAll(deliver(connection, node, locked.subList(start, end), refused));
                start = end;
            }
        }
        table.delete(
                connection,
                database.dialect(),
                finished.stream().map(row -> row.head.sequence()).toList());
        finished.forEach(row -> due.finished(row.head));
        return finished.size();
    }

    /**
     * Delivers rows of one caller, and returns those that the node has taken or that have expired.
     */
    private List<OutboxRow> deliver(
            Connection connection, Receiver node, List<OutboxRow> rows, OutboxOrder refused)
            throws SQLException {
        long now = table.clock().millis();
        Map<OutboxRow, DeferredOperation> operations = new LinkedHashMap<>();
        List<OutboxRow> finished = new ArrayList<>();
        for (OutboxRow row : rows) {

            if (row.damage().isPresent()) {
                setAside(connection, row.head, row.damage().get());
                continue;
            }
            if (refused.holdBack(row.operation()).isPresent()) {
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
            } else if (OutboxOrder.isFinal(refusal)) {
                setAside(connection, row.head, refusal);
            } else {
                // A client may have refused it only for an earlier row's key. It then stays due,
                // and KeyOrder decides in the next batch.
                if (refused.holdBack(row.operation()).isEmpty()) {
                    refused.refused(row.operation(), refusal);
                    hold(row.head, refusal);
                }
                if (Boolean.TRUE.equals(refusal.details().get("yields"))) {
                    // The rows must age, so that a server whose node has the majority takes them
                    // over.
                    parked.clear();
                    takeoverFrom = millis.getAsLong() + RECOVERY_MS;
                } else if (Boolean.TRUE.equals(refusal.details().get("uncertain"))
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
                    LogText.of(rows.get(0).head.destination()));
        }
    }

    private void hold(Head row, MpregException refusal) {
        if (due.hasWaited(row)) {
            refusedAgain = true;
        } else if (!due.isCrowded()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the outbox holds back its rows for {0} until the node accepts them: {1}",
                    LogText.of(row.destination()),
                    describe(refusal));
        }
        due.hold(row);
    }

    private void setAside(Connection connection, Head row, MpregException refusal)
            throws SQLException {
        table.refuse(connection, row, describe(refusal));
        LOG.log(
                System.Logger.Level.ERROR,
                "the committed row with SEQ {0} for {1} is refused and stays in MPREG_OUTBOX; set its REFUSAL to NULL to send it again, or delete it: {2}",
                String.valueOf(row.sequence()),
                LogText.of(row.destination()),
                describe(refusal));
    }

    private static String describe(MpregException refusal) {
        return (refusal.code().id() + ": " + refusal.getMessage()).replaceAll("\\p{Cntrl}", " ");
    }
}
