package io.mpreg.engine.transaction;

import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.queue.DeferredSends;
import java.util.List;

/**
 * An operation that has passed its checks.
 *
 * @param sends its messages for queues, whose capacity is taken
 */
record AdmittedOperation(DeferredOperation operation, List<DeferredSends.Reservation> sends) {
    /** Gives back the capacity of the messages that were not sent. */
    void release() {
        sends.forEach(DeferredSends.Reservation::release);
    }
}
