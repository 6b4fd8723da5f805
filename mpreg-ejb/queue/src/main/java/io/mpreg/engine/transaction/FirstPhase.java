package io.mpreg.engine.transaction;

import io.mpreg.api.transaction.DeferredOperation;
import java.util.List;

/** The way in which the messages of one delivery from an outbox reach their queues. */
interface FirstPhase {

    /**
     * Checks an operation that this node has not delivered before, and takes its room.
     *
     * @param besideGuaranteed as in {@link OperationRunner#admit}
     */
    AdmittedOperation admit(DeferredOperation operation, boolean besideGuaranteed);

    /** Called for a new operation that waits for a refused one, with the means to refuse it. */
    default void waits(DeferredOperation operation, Refusals refusals) {}

    /** Stores the messages of admitted operations, and returns how many of these were repeats. */
    int store(List<AdmittedOperation> admitted, Refusals refusals);

    /** Throws if it is too late for the second phase of an operation. */
    default void checkTime() {}
}
