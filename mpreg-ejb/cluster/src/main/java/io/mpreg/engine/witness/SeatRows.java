package io.mpreg.engine.witness;

import io.mpreg.engine.cluster.spi.VoteTable;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's statements on the two rows of a seat. One has the turn. The other has the age of the
 * holder's folder, by which a holder notices that it has started from an old copy of its own turn.
 *
 * <p><b>Threads.</b> Used by the vote's loop.
 */
final class SeatRows {
    static final long POLL_MS = 1_000;
    private static final long GAP_MS = 2_500;
    private static final long STEADY_MS = 3_000;

    private final VoteContext context;
    private final StoredTurn atStart;
    private final Consumer<VoteTable.Row> reader;
    private final Errand polling;
    private final Errand ageing;
    private long readAt = Errand.NEVER;
    private long steadySince;
    private long polledTurn = -1;
    private long toldAge;
    private VoteTable.@Nullable Row ageAtStart;

    SeatRows(
            VoteContext context,
            StoredTurn atStart,
            Supplier<Errand> errands,
            Consumer<VoteTable.Row> reader) {
        this.context = context;
        this.atStart = atStart;
        this.reader = reader;
        polling = errands.get();
        ageing = errands.get();
        toldAge = atStart.age();
    }

    /** Raises the row to a turn every second, and at once to a new one. */
    void poll(long turn) {
        if (ageAtStart == null) {
            if (polling.isDue(POLL_MS)) {
                polling.send(
                        () -> context.table().raise(context.ageRow(atStart.seat()), 0, 0),
                        row -> ageAtStart = Objects.requireNonNullElse(ageAtStart, row));
            }
        } else if (polling.isDue(turn > polledTurn ? 0 : POLL_MS)) {
            polledTurn = turn;
            raise(VoteState.rowOf(turn));
        }
    }

    void raise(long value) {
        long began = context.now();
        if (!failure().isEmpty()) {
            readAt = Errand.NEVER;
        }
        polling.send(
                () ->
                        context.table()
                                .raise(context.seatRow(atStart.seat()), value, atStart.store()),
                row -> {
                    if (began - readAt > GAP_MS) {
                        steadySince = context.now();
                    }
                    readAt = Math.max(readAt, began);
                    reader.accept(row);
                });
    }

    /** Writes an age that is on the disk. */
    void tellAge(long age) {
        if (age > toldAge && ageing.isDue(0)) {
            toldAge = age;
            ageing.send(
                    () ->
                            context.table()
                                    .raise(context.ageRow(atStart.seat()), age, atStart.store()),
                    row -> {});
        }
    }

    /** Returns whether this store has cast for longer in a turn than it knew at its start. */
    boolean hasForgotten(long turn) {
        return ageAtStart != null
                && ageAtStart.holder() == atStart.store()
                && ageAtStart.turn() > atStart.age()
                && ageAtStart.turn() >>> Integer.SIZE == turn;
    }

    boolean isFresh() {
        return failure().isEmpty() && context.now() - readAt <= GAP_MS;
    }

    /**
     * Returns whether the polls have had no gap for 3 s. The database may have been restored during
     * a gap, and a holder needs that time to write its turn again, as does a recovered node for its
     * revocation.
     */
    boolean isSteady() {
        return isFresh() && readAt - steadySince >= STEADY_MS;
    }

    String failure() {
        return polling.failure();
    }
}
