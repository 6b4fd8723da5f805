package io.mpreg.engine.node;

import java.util.List;
import java.util.function.ObjLongConsumer;

/** The requests of one system on simulated nodes, with the record that judges them. */
public interface AuditedLoad {

    /** Starts a few requests at some of the nodes that are awake. */
    void step(List<String> awake);

    /** Returns whether each kind of request has succeeded that began after a virtual time. */
    boolean hasServedSince(long nanos);

    /** Starts the receivers of a node that serves, unless they run. */
    default void attach(String id) {}

    /** Notes the start of a fault. */
    default void disturbed() {}

    /** Notes that a node is about to end. */
    default void ending(String id) {}

    /** Notes that the cluster is whole again. */
    default void recovered() {}

    /**
     * Lets the work end on a whole cluster, asserts the system's promises, and reports its totals.
     */
    void check(ObjLongConsumer<String> totals);
}
