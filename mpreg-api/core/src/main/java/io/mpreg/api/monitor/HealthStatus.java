package io.mpreg.api.monitor;

/**
 * The health of a system. A system with fewer than 20 operations in the last minute counts as
 * {@link #HEALTHY}.
 *
 * @since 0.1
 */
public enum HealthStatus {
    /** A score of at least 0.8. */
    HEALTHY,
    /** A score of at least 0.6. */
    DEGRADED,
    /** A lower score. */
    CRITICAL,
    /** No data, because the system is not monitored. */
    UNAVAILABLE
}
