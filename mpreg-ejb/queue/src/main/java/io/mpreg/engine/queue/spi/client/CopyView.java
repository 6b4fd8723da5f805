package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.Ulid;
import java.util.Optional;

/**
 * A copy of a message at one moment, without its content.
 *
 * @param sentAt the send time in milliseconds since 1970
 * @param attempts the number of its failed deliveries
 * @param lastError the beginning of the last one's text; empty if there is none
 * @param dueAt the end of its delay, by the same clock; empty unless it has a delay with an end
 * @param movingTo the queue that may have it too, after a move that was interrupted
 */
public record CopyView(
        Ulid id,
        MessageState state,
        long sentAt,
        int priority,
        Optional<String> orderingKey,
        int attempts,
        String lastError,
        Optional<Long> dueAt,
        Optional<String> movingTo,
        Optional<Unsettled> unsettled) {

    /**
     * The delivery of an unacknowledged copy.
     *
     * @param consumer empty if a transaction holds the acknowledgement
     * @param ageMs the time since the listener got it, or since the hold; 0 before either
     */
    public record Unsettled(
            String group, Optional<String> consumer, Optional<Ulid> transaction, long ageMs) {}

    /** Returns the view of a message that a stream retains. */
    public static CopyView retained(Ulid id, long sentAt, int priority) {
        return new CopyView(
                id,
                MessageState.READY,
                sentAt,
                priority,
                Optional.empty(),
                0,
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
