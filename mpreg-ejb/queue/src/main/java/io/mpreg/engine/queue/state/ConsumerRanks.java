package io.mpreg.engine.queue.state;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.util.Map;

/**
 * The order of a queue's consumers, which outlasts a change of its owner. Guarded by the queue's
 * lock.
 *
 * <p>A <i>roll call</i> lasts from the moment a node takes a queue over until the consumers of the
 * former owner have returned. Meanwhile the attached consumers are not all, so nothing is concluded
 * from them: new consumers wait, nobody becomes the single active one, and no message fans out.
 */
final class ConsumerRanks {

    /**
     * The place of a consumer.
     *
     * @param since the monotonic time from which it counts as attached
     * @param provisional true if a consumer with a lower rank may still return
     */
    record Place(long rank, long since, boolean provisional) {}

    private final String queue;
    private long highest;

    /** The number of open roll calls, which may overlap. */
    private int rollCalls;

    private long calledAt;

    /** The highest rank before the roll call. Returning consumers stay behind the present ones. */
    private long seatedBefore;

    ConsumerRanks(String queue) {
        this.queue = queue;
    }

    /**
     * Ranks a consumer, or throws if it is new and has to wait for the roll call.
     *
     * @param formerRank its rank at the former owner; 0 if it is new
     * @param heldMillis the time for which it has had that
     */
    Place next(long formerRank, long heldMillis, long now) {
        if (!isCallingRoll()) {
            return new Place(++highest, now, false);
        }
        if (formerRank <= 0) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "queue '" + queue + "' has moved and waits for its consumers; try again",
                    Map.of("queue", queue));
        }
        long rank = seatedBefore + formerRank;
        highest = Math.max(highest, rank);
        return new Place(rank, Math.min(calledAt, now - heldMillis), true);
    }

    long highest() {
        return highest;
    }

    boolean isCallingRoll() {
        return rollCalls > 0;
    }

    void beginRollCall(long now) {
        if (rollCalls++ == 0) {
            calledAt = now;
            seatedBefore = highest;
        }
    }

    /** Ends a roll call, and returns whether it was the last one. */
    boolean endRollCall() {
        return --rollCalls <= 0;
    }
}
