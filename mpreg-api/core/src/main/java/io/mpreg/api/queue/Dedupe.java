package io.mpreg.api.queue;

/**
 * The deduplication mode of a queue.
 *
 * @since 0.1
 */
public enum Dedupe {
    /**
     * No deduplication, except for messages sent with {@link io.mpreg.api.Guarantee#EXACTLY_ONCE}.
     */
    OFF,
    /** Deduplication by dedupe id, or by message id if there is none. */
    ID,
    /** Deduplication by topic, payload and headers. */
    FINGERPRINT
}
