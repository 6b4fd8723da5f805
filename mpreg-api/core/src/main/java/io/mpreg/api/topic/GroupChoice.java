package io.mpreg.api.topic;

/**
 * The strategy that picks a group member for each message.
 *
 * @since 0.1
 */
public enum GroupChoice {
    /** The members take turns. */
    ROUND_ROBIN,
    /** The member with the fewest pending messages. */
    LEAST_LOADED,
    /** The same member for the same value of a header, as long as that member stays. */
    STICKY
}
