package io.mpreg.api.schedule;

/**
 * The treatment of due times that a schedule has missed. A due time is missed if its message could
 * not be sent within {@code mpreg.schedule.missed-after}, a minute by default. Until then it is
 * only late, and is sent under every policy.
 *
 * @since 0.3
 */
public enum MissedPolicy {
    /** No missed time is sent. */
    SKIP,
    /** The latest missed time is sent, and stands for the earlier ones. */
    ONCE,
    /** Every missed time is sent, in order. */
    ALL
}
