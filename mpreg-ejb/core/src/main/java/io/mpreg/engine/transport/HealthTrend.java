package io.mpreg.engine.transport;

/** The direction in which a connection's health changes. */
public enum HealthTrend {
    IMPROVING,
    STABLE,
    DEGRADING,
    /** At least half of the recent requests failed. */
    CRITICAL
}
