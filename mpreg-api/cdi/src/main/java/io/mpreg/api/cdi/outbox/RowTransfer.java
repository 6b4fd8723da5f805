package io.mpreg.api.cdi.outbox;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.outbox.OutboxRow.Head;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.transaction.OutboxOrder;
import io.mpreg.wire.transaction.RefusalKind;
import io.mpreg.wire.transaction.RowDelivery;
import io.mpreg.wire.transaction.TimeLeft;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * The course of one batch: what the node says to its rows, and what follows from that in the table.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class RowTransfer {
    private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());

    private final ToLongFunction<DeferredOperation> age;
    private final BiConsumer<Head, MpregException> hold;
    private final OutboxOrder order = new OutboxOrder();
    private final List<Head> finished = new ArrayList<>();
    private final Map<Head, MpregException> setAside = new LinkedHashMap<>();
    private final Map<Choice, List<Head>> choices = new LinkedHashMap<>();

    /** The refusals that the node has given. */
    private final Map<Head, MpregException> refusals = new LinkedHashMap<>();

    private record Choice(int before, int now) {}

    /**
     * Creates the course.
     *
     * @param age the milliseconds that count against the times of a message
     * @param hold lets the destination of a refused row wait
     */
    RowTransfer(ToLongFunction<DeferredOperation> age, BiConsumer<Head, MpregException> hold) {
        this.age = age;
        this.hold = hold;
    }

    /** Returns the rows that have reached their targets or have expired. */
    List<Head> finished() {
        return finished;
    }

    Map<Head, MpregException> refusals() {
        return refusals;
    }

    /** Returns whether the node could not reach some target, which another node may reach. */
    boolean isTroubled() {
        return refusals.values().stream()
                .anyMatch(
                        one ->
                                RefusalKind.isAbsence(one)
                                        && !RowDelivery.isDueAtOnce(one)
                                        && !RowDelivery.isTooEarly(one));
    }

    /** Lets a row wait without offering it, and with it the rows that must follow it. */
    void holdBack(OutboxRow row, MpregException reason) {
        if (row.damage().isPresent() || order.holdBack(row.operation()).isEmpty()) {
            hold.accept(row.head, reason);
            row.damage().ifPresentOrElse(any -> {}, () -> order.refused(row.operation(), reason));
        }
    }

    /**
     * Offers rows that follow the earlier ones of this batch.
     *
     * @param node delivers operations, and returns the refusals by id
     */
    void offer(
            List<OutboxRow> rows,
            Function<List<DeferredOperation>, Map<Ulid, MpregException>> node) {
        Map<OutboxRow, DeferredOperation> operations = new LinkedHashMap<>();
        List<Head> expired = new ArrayList<>(0);
        for (OutboxRow row : rows) {
            if (row.damage().isPresent()) {
                setAside.put(row.head, row.damage().get());
            } else if (order.holdBack(row.operation()).isEmpty()) {
                long waited = age.applyAsLong(row.operation());
                if (TimeLeft.isExpired(row.operation(), waited)) {
                    expired.add(row.head);
                } else {
                    operations.put(row, TimeLeft.of(row.operation(), waited));
                }
            }
        }
        Map<Ulid, MpregException> answers =
                operations.isEmpty() ? Map.of() : node.apply(List.copyOf(operations.values()));
        drop(expired);
        for (OutboxRow row : operations.keySet()) {
            MpregException refusal = answers.get(row.operation().id());
            if (refusal == null) {
                finished.add(row.head);
            } else {
                refused(row, refusal);
            }
        }
    }

    private void refused(OutboxRow row, MpregException refusal) {
        refusals.put(row.head, refusal);
        if (OutboxOrder.isFinal(refusal)) {
            setAside.put(row.head, refusal);
            return;
        }
        RowDelivery.choice(refusal)
                .ifPresent(
                        choice ->
                                choices.computeIfAbsent(
                                                new Choice(row.choice, choice),
                                                any -> new ArrayList<>())
                                        .add(row.head));
        // A client may have refused it only for an earlier row's key. It then stays due, and
        // KeyOrder decides in the next batch.
        if (order.holdBack(row.operation()).isEmpty()) {
            order.refused(row.operation(), refusal);
            if (!RowDelivery.isDueAtOnce(refusal)) {
                hold.accept(row.head, refusal);
            }
        }
    }

    private void drop(List<Head> expired) {
        if (!expired.isEmpty()) {
            finished.addAll(expired);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the outbox drops {0} rows whose time to live has ended; the first is for {1}",
                    expired.size(),
                    LogText.of(expired.get(0).destination()));
        }
    }

    boolean changesRows() {
        return !(finished.isEmpty() && setAside.isEmpty() && choices.isEmpty());
    }

    /** Writes the outcome to the table, and returns the number of finished rows. */
    int store(Connection connection, RowChanges table) throws SQLException {
        table.delete(connection, finished);
        for (Map.Entry<Choice, List<Head>> some : choices.entrySet()) {
            table.choose(connection, some.getValue(), some.getKey().before, some.getKey().now);
        }
        for (Map.Entry<Head, MpregException> one : setAside.entrySet()) {
            table.refuse(connection, one.getKey(), describe(one.getValue()));
            LOG.log(
                    System.Logger.Level.ERROR,
                    "the committed row with SEQ {0} for {1} is refused and stays in MPREG_OUTBOX; {2}: {3}",
                    String.valueOf(one.getKey().sequence()),
                    LogText.of(one.getKey().destination()),
                    remedy(one.getKey(), one.getValue()),
                    describe(one.getValue()));
        }
        return finished.size();
    }

    private static String remedy(Head row, MpregException refusal) {
        return refusal.code() == ErrorCode.CONFLICT && row.destination().startsWith("CALL ")
                ? "start that workflow with another id, and delete the row"
                : "set its REFUSAL to NULL to send it again, or delete it";
    }

    static String describe(MpregException refusal) {
        return (refusal.code().id() + ": " + refusal.getMessage()).replaceAll("\\p{Cntrl}", " ");
    }
}
