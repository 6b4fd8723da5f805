package io.mpreg.faults.once;

import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.AuditResult;
import java.util.List;
import java.util.Map;

/** One kind of traffic of a {@link OnceLoad}, with its audits. The callers run concurrently. */
interface OnceFlow extends AutoCloseable {

    /** Returns the prefix of the flow's metrics. */
    String name();

    /** Makes the flow's definitions, while the cluster is whole. */
    default void create(RigNode node) {}

    /** Returns the step of each caller that the flow has at a node. */
    List<PacedCaller.Step> callersAt(RigNode node);

    /** Tells that a fault is about to begin. */
    default void disturbed() {}

    /**
     * Returns the locks, counters or keys without a success since a time. A caller alone cannot
     * tell, because it may succeed on another name.
     */
    default List<String> stalledSince(long nanoTime) {
        return List.of();
    }

    /** Tells that the cluster is whole, and that all callers have succeeded since. */
    default void recovered() {}

    /** Goes on with fresh names, whose audits no uncertain operation has blunted. */
    default void renew() {}

    /** Tells that all nodes are about to stop. */
    default void allStopping() {}

    /** Tells that all nodes have started again, and are a whole cluster. */
    default void allStarted() {}

    /** Waits for the flow's last messages, while its callers still run. */
    default void finish(RigNode node) throws InterruptedException {}

    /** Returns the results so far by the names of locks, counters, keys or schedules. */
    Map<String, AuditResult> check();

    /** Returns further counts by the suffixes of their metrics. */
    default Map<String, Integer> counts() {
        return Map.of();
    }

    @Override
    default void close() {}
}
