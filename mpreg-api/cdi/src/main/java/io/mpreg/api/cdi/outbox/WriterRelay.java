package io.mpreg.api.cdi.outbox;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.outbox.ClaimTurns.Role;
import io.mpreg.api.cdi.outbox.OutboxRelay.Receiver;
import io.mpreg.api.cdi.outbox.OutboxRow.Head;
import io.mpreg.api.cdi.outbox.dialect.Dialect;
import io.mpreg.api.cdi.outbox.v050.ParkingRule;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.spi.Backoff;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Millis;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.transaction.DeliveryStamp;
import io.mpreg.wire.transaction.RowDelivery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The transfer of one writer's rows to the node, a batch at a time. It reads a batch under its
 * {@link RelayClaim}, delivers it and deletes it, and has no transaction meanwhile. A crash leaves
 * the rows, and their queues recognise them when any relay delivers them again.
 *
 * <p>A batch comes from {@link RowsInMemory} while no earlier row is left in the table.
 *
 * <p><b>Threads.</b> Not thread-safe, except for {@link #poll}.
 */
final class WriterRelay {
    private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());

    /** The pause between the tries of a refused row. */
    private static final long HOLD_MS = 1000;

    private static final long MAX_REST_MS = 250;

    /** The pauses of an owner that has rows, and waits for its claim. */
    private static final Backoff FOR_CLAIM = new Backoff(5, ClaimTurns.LOOK_MS);

    /** The rows that a search returns while they are large. InnoDB reads a body to measure it. */
    private static final int LARGE_ROWS = 16;

    private final RelayParts parts;
    private final Database database;
    private final WriterRows rows;
    private final RowsInMemory memory;
    private final Optional<RowAges> foreign;
    private final RelayClaim claim;
    private final ClaimTurns turns;
    private final DueRows due;
    private final KeyOrder order;

    private long nextRelease = Long.MIN_VALUE;
    private long nextSearch = Long.MIN_VALUE;
    private long lastProgress = Long.MIN_VALUE;
    private long claimPauseMs;

    /** Whether the next batch comes from the table even if memory has all own rows. */
    private volatile boolean polls;

    /** Whether the table may have rows that must go before those in memory. */
    private boolean behind = true;

    /** Whether the last batch had a row that was refused again. */
    private boolean refusedAgain;

    private int limit = OutboxTable.BATCH_ROWS;
    private long pauseMs = Long.MAX_VALUE;

    /**
     * Creates the transfer.
     *
     * @param application the name under which the writer's application claims its rows
     * @param foreign the ages of the rows, if the writer is not this relay's own
     */
    WriterRelay(
            RelayParts parts,
            String application,
            WriterRows rows,
            RowsInMemory memory,
            Optional<RowAges> foreign) {
        this.parts = parts;
        this.database = parts.database();
        this.rows = rows;
        this.memory = memory;
        this.foreign = foreign;
        this.claim = new RelayClaim(database, parts.table().clock(), application, rows);
        Role own = memory.isUsed() ? Role.ONLY_OWNER : Role.SHARED_OWNER;
        this.turns =
                new ClaimTurns(
                        claim,
                        parts.millis(),
                        foreign.isPresent() ? Role.TAKER : own,
                        Math.min(ClaimTurns.PATIENCE_MS, Millis.of(parts.table().takeover())));
        this.due = new DueRows(rows, parts.millis());
        this.order =
                new KeyOrder(
                        rows,
                        parts.receivers(),
                        due,
                        parts.edition().has(EditionOption.OUTBOX_PASSES_KEYS));
    }

    /** Returns the most milliseconds to wait after the last step has found nothing. */
    long pauseMs() {
        return pauseMs;
    }

    /** Returns whether a row has left through this relay since a time. */
    boolean hasMovedSince(long time) {
        return lastProgress >= time;
    }

    /** Makes the next batch come from the table, for rows that this deployment has not written. */
    void poll() {
        polls = true;
    }

    /** Notes that the database was away, so that the holder of the claim could not renew it. */
    void databaseFailed() {
        claim.forgetLook();
    }

    /** Reads the claim without taking it, so that its silence counts from now at the latest. */
    void lookAtClaim() {
        claim.look(parts.millis().getAsLong());
    }

    /** Shows a sign of life without delivering, so that no other relay takes the rows. */
    void keep() {
        long now = parts.millis().getAsLong();
        if (turns.isAvailable(now) && turns.take(now)) {
            turns.afterStep(true, true, now);
        }
    }

    /** Relays one batch, and returns whether there may be more. */
    boolean relay(Receiver node) {
        long now = parts.millis().getAsLong();
        if (now < nextSearch) {
            pauseMs = nextSearch - now;
            return false;
        }
        if (now >= nextRelease) {
            nextRelease = now + HOLD_MS;
            due.release();
        }
        pauseMs = due.nextMs(now);
        refusedAgain = false;
        boolean more = (foreign.isEmpty() || turns.isAvailable(now)) && relayBatch(node, now);
        long end = parts.millis().getAsLong();
        if (refusedAgain) {
            // Refused rows are the oldest, so slow refusals would leave no time for the others.
            nextRelease += end - now;
        }
        boolean goesOn = pauseMs < Long.MAX_VALUE && hasMovedSince(end - HOLD_MS);
        turns.afterStep(more || goesOn, more || behind, end);
        return more;
    }

    private boolean relayBatch(Receiver node, long now) {
        Optional<List<OutboxRow>> known = behind || polls ? Optional.empty() : memory.take(now);
        if (known.filter(List::isEmpty).isPresent()) {
            pauseMs = memory.patienceMs(now);
            return false;
        }
        boolean wasBehind = behind;
        // The relay has caught up only when the deletions are done.
        behind = true;
        return known.isPresent()
                ? fromMemory(node, known.get(), now)
                : fromTable(node, wasBehind, now);
    }

    private boolean fromMemory(Receiver node, List<OutboxRow> copies, long now) {
        if (!takeClaim(now)) {
            return false;
        }
        keepFromOlderRelays(copies.stream().map(row -> row.head));
        List<OutboxRow> batch =
                database.single(connection -> rows.present(connection, copies, claim::isUnchanged));
        memory.missed(copies, batch);
        behind = transfer(node, batch, now) < copies.size();
        return true;
    }

    private boolean fromTable(Receiver node, boolean wasBehind, long now) {
        polls = false;
        boolean restIsInMemory = memory.searchBegins() && !wasBehind;
        boolean passesRows = due.passesRows(now);
        Optional<List<Head>> found = database.single(open -> due.next(open, limit, now));
        List<Head> heads = found.orElse(List.of());
        if (heads.isEmpty()) {
            behind = passesRows || (found.isPresent() && !restIsInMemory);
            rest(found.isEmpty(), now);
            return found.isPresent();
        }
        if (foreign.filter(ages -> heads.stream().allMatch(ages::mustWait)).isPresent()) {
            heads.forEach(due::hold);
            return true;
        }
        if (!takeClaim(now)) {
            return false;
        }
        for (Head head : heads) {
            restIsInMemory &= memory.remove(head.sequence());
        }
        keepFromOlderRelays(heads.stream());
        List<OutboxRow> batch = database.single(open -> rows.read(open, heads, claim::isUnchanged));
        if (batch.stream().anyMatch(OutboxTable::lacksWorkflow)) {
            database.single(connection -> OutboxTable.nameWorkflows(connection, batch));
            return true;
        }
        boolean caughtUp = heads.size() < limit && batch.size() == heads.size();
        limit =
                batch.size() < Math.min(heads.size(), LARGE_ROWS)
                        ? LARGE_ROWS
                        : OutboxTable.BATCH_ROWS;
        rest(caughtUp, now);
        int finished = transfer(node, batch, now);
        behind = passesRows || finished < heads.size() || !(caughtUp || restIsInMemory);
        return true;
    }

    /*
     * The database passes over all refused rows in each search. A rest lets several commits share
     * the next one.
     */
    private void rest(boolean caughtUp, long began) {
        if (caughtUp && due.hasRefused()) {
            long searched = parts.millis().getAsLong();
            nextSearch = searched + Math.min(MAX_REST_MS, 3 * (searched - began));
        }
    }

    /* The reading that follows leaves out the rows that such a relay has taken before. */
    private void keepFromOlderRelays(Stream<Head> heads) {
        List<Head> exposed =
                heads.filter(row -> parts.parking().isExposed(row.isOld(), row.created())).toList();
        if (!exposed.isEmpty()) {
            long time = parts.table().clock().millis();
            database.single(open -> new RowChanges(database.dialect()).renew(open, exposed, time));
        }
    }

    /* A taker has looked at the claim before its search. */
    private boolean takeClaim(long now) {
        if ((foreign.isPresent() || turns.isAvailable(now)) && turns.take(now)) {
            claimPauseMs = 0;
            return true;
        }
        claimPauseMs = FOR_CLAIM.after(claimPauseMs);
        nextSearch = now + claimPauseMs;
        pauseMs = claimPauseMs;
        return false;
    }

    /** Delivers the rows of a batch that may go, and returns the number of those that are gone. */
    private int transfer(Receiver node, List<OutboxRow> batch, long now) {
        if (batch.isEmpty()) {
            claim.doubt();
            return 0;
        }
        List<OutboxRow> all = order.ready(batch);
        ParkingRule parking = parts.parking();
        boolean old = !all.isEmpty() && parking.appliesTo(all.get(0).head.isOld(), now);
        List<OutboxRow> ready =
                all.stream()
                        .takeWhile(row -> parking.appliesTo(row.head.isOld(), now) == old)
                        .toList();
        RowTransfer transfer = new RowTransfer(this::age, this::hold);
        if (old) {
            deliverParking(node.forRows(ready), ready, transfer);
        } else {
            deliverStamped(node.forRows(ready), ready, transfer);
        }
        if (transfer.isTroubled()) {
            turns.troubled(parts.millis().getAsLong());
        }
        if (!transfer.finished().isEmpty()) {
            lastProgress = now;
            turns.moved();
            transfer.finished().forEach(due::finished);
        }
        if (!transfer.refusals().isEmpty() && due.isCrowded()) {
            due.tried(List.copyOf(transfer.refusals().keySet()));
        }
        return transfer.finished().size();
    }

    private void deliverStamped(Receiver node, List<OutboxRow> ready, RowTransfer transfer) {
        if (ready.isEmpty()) {
            return;
        }
        DeliveryStamp stamp = claim.stamp(ready.size());
        boolean open = true;
        try {
            inRuns(
                    ready,
                    transfer,
                    (run, takenOver) ->
                            transfer.offer(
                                    run,
                                    operations ->
                                            send(
                                                    node,
                                                    run,
                                                    new RowDelivery(
                                                            stamp,
                                                            operations,
                                                            choices(run),
                                                            takenOver))));
            if (transfer.changesRows()) {
                RowChanges table = new RowChanges(database.dialect());
                database.single(connection -> transfer.store(connection, table));
            }
            open = transfer.refusals().values().stream().anyMatch(RowDelivery::isUncertain);
        } finally {
            if (open) {
                claim.leaveOpen(stamp, ready.get(ready.size() - 1).head.sequence());
            }
        }
        transfer.refusals()
                .values()
                .forEach(one -> DeliveryStamp.supersededBy(one).ifPresent(claim::superseded));
    }

    private Map<Ulid, MpregException> send(
            Receiver node, List<OutboxRow> run, RowDelivery delivery) {
        try {
            Map<Ulid, MpregException> answers = node.relay(run.get(0).caller, delivery);
            parts.parking().ends();
            return answers;
        } catch (MpregException e) {
            long now = parts.millis().getAsLong();
            if (parts.parking().beginsWith(e, now)) {
                Map<Ulid, MpregException> refusals = new HashMap<>();
                MpregException again = RowDelivery.again("the node takes no stamps");
                delivery.operations().forEach(one -> refusals.put(one.id(), again));
                return refusals;
            }
            turns.troubled(now);
            throw e;
        }
    }

    private static Map<Ulid, Integer> choices(List<OutboxRow> rows) {
        Map<Ulid, Integer> choices = new HashMap<>(0);
        for (OutboxRow row : rows) {
            if (row.choice != 0 && row.damage().isEmpty()) {
                choices.put(row.operation().id(), row.choice);
            }
        }
        return choices;
    }

    private void deliverParking(Receiver node, List<OutboxRow> ready, RowTransfer transfer) {
        ParkingRule parking = parts.parking();
        Map<Long, Long> created = new HashMap<>();
        ready.forEach(row -> created.put(row.head.sequence(), row.head.created()));
        Dialect dialect = database.dialect();
        database.local(
                connection -> {
                    int locked = parking.lock(connection, dialect, created);
                    inRuns(
                            ready.subList(0, locked),
                            transfer,
                            (run, takenOver) ->
                                    transfer.offer(
                                            run, all -> node.deliver(run.get(0).caller, all)));
                    transfer.refusals().forEach((row, why) -> parking.refused(row.sequence(), why));
                    parking.renewNew(connection);
                    return transfer.store(connection, new RowChanges(dialect));
                });
    }

    /** Passes on the runs of rows that one request can have, each with its {@code takenOver}. */
    private void inRuns(
            List<OutboxRow> ready,
            RowTransfer transfer,
            BiConsumer<List<OutboxRow>, Boolean> request) {
        int start = 0;
        while (start < ready.size()) {
            OutboxRow first = ready.get(start);
            int end = start + 1;
            if (mustWait(first)) {
                transfer.holdBack(first, RowDelivery.tooEarly());
            } else {
                while (end < ready.size()
                        && ready.get(end).caller.equals(first.caller)
                        && isRecent(ready.get(end)) == isRecent(first)
                        && !mustWait(ready.get(end))) {
                    end++;
                }
                request.accept(ready.subList(start, end), isRecent(first));
            }
            start = end;
        }
    }

    private boolean mustWait(OutboxRow row) {
        return foreign.isPresent() && foreign.get().mustWait(row);
    }

    private boolean isRecent(OutboxRow row) {
        return foreign.isPresent() && foreign.get().isRecent(row.head);
    }

    private long age(DeferredOperation operation) {
        return parts.edition().has(EditionOption.TIMES_FROM_SEND)
                ? parts.table().clock().millis() - operation.id().millis()
                : 0;
    }

    private void hold(Head row, MpregException refusal) {
        if (due.hasWaited(row)) {
            refusedAgain = true;
        } else if (!due.isCrowded()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the outbox holds back its rows for {0} until the node accepts them: {1}",
                    LogText.of(row.destination()),
                    RowTransfer.describe(refusal));
        }
        due.hold(row);
    }
}
