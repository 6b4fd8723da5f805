package io.mpreg.api.schedule;

/**
 * The treatment of a due time while the schedule's previous message is unfinished.
 *
 * @since 0.3
 */
public enum OverlapPolicy {
    /**
     * The due time is skipped while the previous message waits in its queue, is being processed or
     * awaits a retry. Refused for a topic, for a stream and with {@link MissedPolicy#ALL}.
     */
    SKIP,
    /** The due time is sent regardless. */
    ALLOW
}
