package io.mpreg.api.cdi.outbox;

import io.mpreg.api.Guarantee;
import io.mpreg.api.cdi.outbox.OutboxRow.Head;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Millis;
import java.time.Duration;
import java.util.ArrayDeque;

/**
 * The rows of another writer that still wait for {@code mpreg.client.outbox-takeover}. Their age is
 * the time for which this relay has seen them, so the clocks of the servers may differ.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class RowAges {
    /** The most by which clocks are taken to differ. A row that is older by this much is due. */
    private static final long MAX_SKEW_MS = Duration.ofHours(1).toMillis();

    /** The sightings that are kept for the time of a takeover. */
    private static final int SIGHTINGS = 64;

    private final RelayParts parts;
    private final long takeoverMs;
    private final boolean allWait;
    private final ArrayDeque<Sighting> sightings = new ArrayDeque<>();

    /** The last row that has been there for the whole time. */
    private long lastDue;

    private record Sighting(long time, long lastRow) {}

    /**
     * Creates the ages.
     *
     * @param allWait false if only those rows wait that no other node would recognise
     */
    RowAges(RelayParts parts, boolean allWait) {
        this.parts = parts;
        this.takeoverMs = Millis.of(parts.table().takeover());
        this.allWait = allWait;
    }

    /** Notes the last row that the writer has now. */
    void saw(long lastRow, long now) {
        Sighting latest = sightings.peekLast();
        if (lastRow > lastDue
                && (latest == null
                        || (lastRow > latest.lastRow
                                && now - latest.time >= takeoverMs / SIGHTINGS))) {
            sightings.add(new Sighting(now, lastRow));
        }
        while (!sightings.isEmpty() && now - sightings.element().time >= takeoverMs) {
            lastDue = sightings.remove().lastRow;
        }
    }

    /** Returns whether the node of the row's own server may still be about to return. */
    boolean isRecent(Head row) {
        return row.sequence() > lastDue
                && parts.table().clock().millis() - row.created() < takeoverMs + MAX_SKEW_MS;
    }

    /** Returns whether a row must wait, as far as its head tells. */
    boolean mustWait(Head row) {
        long now = parts.millis().getAsLong();
        return parts.parking().appliesTo(row.isOld(), now)
                ? !parts.parking().mayTakeOver(row.created(), now)
                : allWait && isRecent(row);
    }

    /** Returns whether a row must wait. The node knows further reasons. */
    boolean mustWait(OutboxRow row) {
        return mustWait(row.head)
                || (!row.head.isOld()
                        && isPlainPublication(row)
                        && isRecent(row.head)
                        && !parts.edition().has(EditionOption.OUTBOX_TAKES_PLAIN));
    }

    private static boolean isPlainPublication(OutboxRow row) {
        return row.damage().isEmpty()
                && row.operation() instanceof DeferredOperation.Publish publish
                && publish.publication().guarantee() == Guarantee.FIRE_AND_FORGET;
    }
}
