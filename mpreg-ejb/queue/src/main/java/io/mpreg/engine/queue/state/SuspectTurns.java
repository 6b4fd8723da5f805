package io.mpreg.engine.queue.state;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the messages that may have caused several crashes run one at a time, in all queues of a
 * node, so that the next crash shows the culprit. A turn is limited, because a consumer may settle
 * nothing until it has further messages.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class SuspectTurns {
    /** The answers to a request for a turn. */
    public enum Answer {
        ALONE,
        WAIT,
        /** The consumer has outlasted its turn, and gets the message beside the earlier one. */
        BESIDE
    }

    private record Turn(Object consumer, BooleanSupplier settled, long end) {}

    private @Nullable Turn current;

    /** Asks for the turn of a delivery. The times are milliseconds of the monotonic clock. */
    public synchronized Answer request(
            Object consumer, BooleanSupplier settled, long now, long length) {
        if (current != null && !current.settled.getAsBoolean()) {
            if (now < current.end) {
                return Answer.WAIT;
            }
            if (current.consumer.equals(consumer)) {
                return Answer.BESIDE;
            }
        }
        current = new Turn(consumer, settled, now + length);
        return Answer.ALONE;
    }
}
