package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.engine.cache.spi.ConflictResolver;
import io.mpreg.engine.time.VectorClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/*
 * Dotted version vectors (Preguiça et al., 2012): the writes of a key of which none knew of another.
 * The set depends on which writes are known and not on the order in which they came, and so does
 * the winner, which is why all nodes come to the same value. To keep only the winner of two would
 * not do: of three writes, two in a row and one beside them, the order of arrival would decide.
 */
/**
 * The writes of a key of which none knew of another; mostly one.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param records at least one
 */
public record Siblings(List<WriteRecord> records) {

    public Siblings {
        records = List.copyOf(records);
    }

    public static Siblings of(WriteRecord record) {
        return new Siblings(List.of(record));
    }

    /** The same with one more write; the same object if nothing is new about it. */
    public Siblings merge(WriteRecord record) {
        List<WriteRecord> kept = new ArrayList<>(records.size() + 1);
        for (WriteRecord known : records) {
            if (known.stamp().same(record.stamp())) {
                return known.state() == WriteRecord.State.EVICTED
                                && record.state() != WriteRecord.State.EVICTED
                        ? replace(known, record)
                        : this;
            }
            if (known.stamp().knows(record.stamp())) {
                return this;
            }
            if (!record.stamp().knows(known.stamp())) {
                kept.add(known);
            }
        }
        kept.add(record);
        return new Siblings(kept);
    }

    /** The same with some of its writes known otherwise. */
    public Siblings map(UnaryOperator<WriteRecord> change) {
        return new Siblings(records.stream().map(change).toList());
    }

    /** The write that counts. */
    public WriteRecord winner(ConflictResolver resolver) {
        Comparator<WriteStamp> order =
                resolver == ConflictResolver.HIGHEST_QUALITY
                        ? WriteStamp.BY_QUALITY
                        : WriteStamp.BY_TIME;
        WriteRecord winner = records.get(0);
        for (WriteRecord other : records) {
            if (order.compare(other.stamp(), winner.stamp()) > 0) {
                winner = other;
            }
        }
        return winner;
    }

    /** Whether writers did not know of each other and at least one value is at stake. */
    public boolean conflict() {
        return records.size() > 1 && records.stream().anyMatch(WriteRecord::isLive);
    }

    /** What a writer knows who sees all of these. */
    public VectorClock clock() {
        VectorClock clock = VectorClock.ZERO;
        for (WriteRecord record : records) {
            clock = clock.merge(record.stamp().clock());
        }
        return clock;
    }

    /** When the latest of these was written. */
    public long millis() {
        return records.stream().mapToLong(record -> record.stamp().millis()).max().orElse(0);
    }

    private Siblings replace(WriteRecord known, WriteRecord record) {
        return map(each -> each == known ? record : each);
    }
}
