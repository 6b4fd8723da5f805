package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.engine.cache.spi.ConflictResolver;
import io.mpreg.engine.time.VectorClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/*
 * Dotted version vectors (Preguiça et al., 2012). The set and its winner depend on the writes received, not on their order, so all nodes reach the same value. Keeping only the winner would fail: with two successive writes and a third concurrent one, the order of arrival would decide.
 */
/**
 * The concurrent writes of a key; usually just one.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param records at least one write
 */
public record Siblings(List<WriteRecord> records) {

    public Siblings {
        records = List.copyOf(records);
    }

    public static Siblings of(WriteRecord record) {
        return new Siblings(List.of(record));
    }

    /** Merges a write; returns this instance if the write adds nothing. */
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

    /** Returns a copy with a function applied to each write. */
    public Siblings map(UnaryOperator<WriteRecord> change) {
        return new Siblings(records.stream().map(change).toList());
    }

    /**
     * Returns the visible write. Where an atomic operation is among the writes, a provisional one
     * does not compete with a value of a lower rank, such as the majority's.
     */
    public WriteRecord winner(ConflictResolver resolver) {
        if (records.size() == 1) {
            return records.get(0);
        }
        Comparator<WriteStamp> order =
                resolver == ConflictResolver.HIGHEST_QUALITY
                        ? WriteStamp.BY_QUALITY
                        : WriteStamp.BY_TIME;
        boolean ranked = records.stream().anyMatch(record -> record.stamp().agreed());
        long firmest =
                records.stream()
                        .filter(record -> ranked && record.state() != WriteRecord.State.GONE)
                        .mapToLong(record -> record.stamp().provisional())
                        .min()
                        .orElse(Long.MAX_VALUE);
        return records.stream()
                .filter(record -> record.stamp().provisional() <= firmest)
                .max(Comparator.comparing(WriteRecord::stamp, order))
                .orElseThrow();
    }

    /** Returns whether there are concurrent writes and at least one of them has a value. */
    public boolean conflict() {
        return records.size() > 1 && records.stream().anyMatch(WriteRecord::isLive);
    }

    /** Returns the merged vector clock of all writes. */
    public VectorClock clock() {
        VectorClock clock = VectorClock.ZERO;
        for (WriteRecord record : records) {
            clock = clock.merge(record.stamp().clock());
        }
        return clock;
    }

    /** Returns the time of the latest write. */
    public long time() {
        return records.stream().mapToLong(record -> record.stamp().time()).max().orElse(0);
    }

    private Siblings replace(WriteRecord known, WriteRecord record) {
        return map(each -> each.stamp().same(known.stamp()) ? record : each);
    }
}
