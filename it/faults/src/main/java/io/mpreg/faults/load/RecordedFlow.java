package io.mpreg.faults.load;

import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.StreamAudit;
import java.util.List;

/** One kind of traffic of a {@link RecordedLoad}, which makes one call at a time. */
public interface RecordedFlow extends AutoCloseable {

    /** Creates the queues and names, while the cluster is whole. */
    void create(AuditedClient client) throws InterruptedException;

    /** Returns the receivers so far. */
    List<Receiver> receivers();

    /** Returns the durable names whose subscribers come only while the load rests. */
    default List<Receiver> absentNames() {
        return List.of();
    }

    /** Attaches consumers to a new connection, without waiting. */
    default void connected(AuditedClient client) {}

    /** Sends a message for each open connection, without waiting. */
    void send(List<AuditedClient> clients);

    /** Returns whether messages from a number on have arrived. */
    boolean flowsSince(int number);

    /** Tells that a fault is about to begin; the cluster is still whole. */
    default void beforeFault() {}

    /** Tells that a fault is about to take a node's consumers from their queues. */
    default void disturbed(RigNode node) {}

    /** Tells that the cluster is whole again. */
    default void recovered() {}

    /** Tells that a disk is gone. */
    default void diskLost() {}

    /** Makes the checks that need a whole cluster, while nothing is sent. */
    default void rest(RigNode reader) throws InterruptedException {}

    /** Returns the audits of the flow's streams so far. */
    default List<StreamAudit> streams() {
        return List.of();
    }

    /** Returns the number of messages with which the flow's subscribers have died. */
    default long unhandled() {
        return 0;
    }

    /** Returns the flow's name in errors. */
    default String name() {
        return getClass().getSimpleName();
    }

    /** Returns whether the flow's own clients, if it has any, wait for no confirmation. */
    default boolean isIdle() {
        return true;
    }

    @Override
    default void close() {}
}
