package io.mpreg.ejb.health;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.monitor.HealthReport;

/** The state of a running node, as the health checks need it. */
public interface Vitals {

    NodeInfo node();

    /** Returns the monitor's health report. */
    HealthReport report();

    /**
     * Returns whether the node has been current since its start, or serves without that by its
     * policy.
     */
    boolean hasJoined();

    /** Returns the storage state for display. */
    String storage();

    /** Returns whether a test write succeeds. Full storage counts as usable. */
    boolean isStorageUsable();
}
