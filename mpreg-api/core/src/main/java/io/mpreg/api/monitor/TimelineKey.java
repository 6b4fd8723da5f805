package io.mpreg.api.monitor;

/**
 * The kind of id that selects a timeline.
 *
 * @since 0.2
 */
public enum TimelineKey {
    /** The id of a message, request, cache entry or connection. */
    TRACKING("trackingId"),
    /** The id that all effects of one action share. */
    CORRELATION("correlationId"),
    /** A message's id, whether an event has it as tracking id, as correlation id or as a detail. */
    MESSAGE("messageId");

    private final String field;

    TimelineKey(String field) {
        this.field = field;
    }

    /** Returns the name of the id in the protocol. */
    public String field() {
        return field;
    }
}
