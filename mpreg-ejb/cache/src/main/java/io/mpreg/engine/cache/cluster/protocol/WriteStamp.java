package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.engine.time.VectorClock;
import java.util.Comparator;

/**
 * The identity and causal history of a write.
 *
 * @param owner the writer's id, which changes with each start
 * @param sequence the writer's sequence number in the region, from 1
 * @param clock the writes of the key that the writer had seen, including this one
 * @param time the writer's hybrid clock, later than all those earlier writes
 * @param quality the quality that the writer gave the value
 * @param agreed whether an atomic operation wrote it under the promises of a majority
 * @param provisional 0, unless it was written apart from the cluster's majority: then the rank of
 *     its node
 */
public record WriteStamp(
        String owner,
        long sequence,
        VectorClock clock,
        long time,
        double quality,
        boolean agreed,
        long provisional) {

    /** Orders by time. No two writes compare equal. */
    public static final Comparator<WriteStamp> BY_TIME =
            Comparator.comparingLong(WriteStamp::time)
                    .thenComparing(WriteStamp::owner)
                    .thenComparingLong(WriteStamp::sequence);

    /** Orders by quality, then by time. */
    public static final Comparator<WriteStamp> BY_QUALITY =
            Comparator.comparingDouble(WriteStamp::quality).thenComparing(BY_TIME);

    /** Returns whether both stamps identify the same write. */
    public boolean same(WriteStamp other) {
        return sequence == other.sequence && owner.equals(other.owner);
    }

    /** Returns whether the writer knew of the other write. */
    public boolean knows(WriteStamp other) {
        return clock.of(other.owner) >= other.sequence;
    }
}
