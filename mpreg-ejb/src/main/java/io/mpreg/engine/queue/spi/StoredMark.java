package io.mpreg.engine.queue.spi;

import io.mpreg.api.Ulid;
import java.util.Objects;

/**
 * A deduplication mark: a key that outlives its finished message.
 *
 * @param queue the queue number
 * @param id the message id
 * @param until the end of the window in milliseconds since 1970
 */
public record StoredMark(int queue, DedupeKey key, Ulid id, long until) {

    /** The number of marks that a queue remembers; those that end first are forgotten first. */
    public static final int MAX_PER_QUEUE = 100_000;

    public StoredMark {
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(id, "id");
    }
}
