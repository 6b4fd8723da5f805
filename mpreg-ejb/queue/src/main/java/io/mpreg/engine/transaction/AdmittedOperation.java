package io.mpreg.engine.transaction;

import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.queue.spi.client.PublicationProgress;
import java.util.List;

/**
 * An operation that has passed its checks.
 *
 * @param sends its messages for queues, whose capacity is taken
 * @param progress the receivers that the second phase of a publication leaves out
 */
record AdmittedOperation(
        DeferredOperation operation,
        List<DeferredSends.Reservation> sends,
        PublicationProgress progress) {

    AdmittedOperation(DeferredOperation operation, List<DeferredSends.Reservation> sends) {
        this(operation, sends, new PublicationProgress());
        if (operation instanceof DeferredOperation.Publish) {
            sends.forEach(send -> progress.reached(send.name()));
        }
    }

    /** Gives back the capacity of the messages that were not sent. */
    void release() {
        sends.forEach(DeferredSends.Reservation::release);
    }
}
