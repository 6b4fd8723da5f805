package io.mpreg.engine.queue.state;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.spi.MessageContent;
import org.jspecify.annotations.Nullable;

/**
 * A deliverable copy as a selector examines it, outside the queue's lock. Another consumer may take
 * the copy meanwhile.
 *
 * @param priority the message's own priority, also outside priority queues
 * @param cached the content; null if only the store has it
 */
public record Candidate(
        CopyPosition position,
        long ref,
        Ulid id,
        long sentAt,
        int priority,
        int size,
        @Nullable MessageContent cached) {

    /** The outcomes of an examination. */
    public enum Verdict {
        MATCHES,
        SKIPPED,
        /** The message is gone, or the store has failed. */
        UNREADABLE
    }
}
