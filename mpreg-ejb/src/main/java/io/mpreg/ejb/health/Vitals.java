package io.mpreg.ejb.health;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.monitor.HealthReport;
import java.util.Optional;

/** The state of a running node, as the health checks need it. */
public interface Vitals {

    NodeInfo node();

    /** Returns the monitor's health report. */
    HealthReport report();

    /** Returns why the node should get no clients, apart from its storage. */
    Optional<String> whyNotReady();

    /** Returns the storage state for display. */
    String storage();

    /** Returns whether a test write succeeds. Full storage counts as usable. */
    boolean isStorageUsable();
}
