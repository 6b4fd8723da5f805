package io.mpreg.engine.cluster.spi;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A replica or the cache, which confirms changes alone while its node {@linkplain Witness#casts()
 * casts}. The defaults suit the cache.
 *
 * <p><b>Threads.</b> The cluster's workers call it, so no method may block. A future may fail or
 * stay open; the vote then asks again.
 */
public interface VoteParticipant {
    /**
     * The progress of a participant.
     *
     * @param item a part of the participant, such as a region; may be empty
     * @param term a group's current term, which can be higher than that of its last entry
     */
    record Mark(String item, long term, long index) {}

    /** Returns the token of the seat among the voters; 0 without one, and for a learner. */
    default long seat() {
        return 0;
    }

    /** Returns whether this replica needs the seat in order to serve. */
    default boolean lacksMajority() {
        return false;
    }

    /** Returns whether the group would go on if the seat fell silent. */
    default boolean doesWithoutSeat() {
        return true;
    }

    /** Returns whether another node votes in this group. */
    default boolean hasVoter(String node) {
        return false;
    }

    /** Tells that this node has begun to cast. */
    default void castingBegan() {}

    /**
     * Returns the marks; none for a learner. They must be taken after this call, on the thread or
     * under the lock on which the participant asks {@link Witness#casts()} and acts on the answer.
     * So they cover all that it has confirmed alone.
     */
    CompletableFuture<List<Mark>> marks();

    /** Returns whether the forced log, or the cache, has reached all marks of another node. */
    CompletableFuture<Boolean> hasReached(List<Mark> marks);
}
