package io.mpreg.api;

/**
 * The urgency of a message, from highest to lowest.
 *
 * @since 0.1
 */
public enum Priority {
    CRITICAL,
    HIGH,
    NORMAL,
    LOW,
    BULK
}
