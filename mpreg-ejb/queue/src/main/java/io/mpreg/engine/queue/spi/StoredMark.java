package io.mpreg.engine.queue.spi;

import io.mpreg.api.Ulid;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.MessageSeries;
import java.util.Objects;

/**
 * A deduplication mark: a key that outlives its finished message.
 *
 * @param queue the queue number
 * @param id the message id
 * @param until the end of the window in milliseconds since 1970; the mark of a {@link
 *     MessageSeries} has none, and is replaced by the next
 */
public record StoredMark(int queue, DedupeKey key, Ulid id, long until) {

    /** The number of marks that a queue remembers; those that end first are forgotten first. */
    public static final int MAX_PER_QUEUE = 100_000;

    /** The number of receipts that a queue remembers besides: four batches of a merge. */
    public static final int MAX_RECEIPTS = 8_192;

    public StoredMark {
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(id, "id");
        if (key instanceof DedupeKey.Stamped stamped) {
            id = stamped.send();
            until = Deadlines.NEVER;
        } else if (key.kind() == DedupeKey.Kind.SERIES) {
            until = Deadlines.NEVER;
        }
    }

    /** A series in a queue, which needs only its latest mark. */
    public record Slot(int queue, long series) {}

    /** Returns the mark of a series whose latest message has an id. */
    public static StoredMark ofSeries(int queue, Ulid id) {
        return new StoredMark(
                queue, new DedupeKey.InSeries(id, MessageSeries.Rule.NEXT), id, Deadlines.NEVER);
    }

    /** The expiring marks that share a limit. Receipts last long, and must not displace keys. */
    public record Pool(int queue, boolean receipts) {
        public int limit() {
            return receipts ? MAX_RECEIPTS : MAX_PER_QUEUE;
        }
    }

    public Pool pool() {
        return new Pool(queue, isReceipt());
    }

    public boolean isReceipt() {
        return key.kind() == DedupeKey.Kind.RECEIPT;
    }

    public boolean isStamped() {
        return key.kind() == DedupeKey.Kind.STAMPED;
    }

    public boolean isOfSeries() {
        return key.kind() == DedupeKey.Kind.SERIES;
    }

    /** Returns the slot of the mark of a series. */
    public Slot slot() {
        return new Slot(queue, MessageSeries.numberOf(id));
    }
}
