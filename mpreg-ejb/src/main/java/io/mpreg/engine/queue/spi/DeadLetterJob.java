package io.mpreg.engine.queue.spi;

import io.mpreg.api.MpregException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The redrive or removal of selected dead letters. Thread-safe. */
public interface DeadLetterJob {
    /** Starts on the caller's thread. The result is the number of handled dead letters. */
    CompletableFuture<Integer> begin();

    /** Returns the number of selected dead letters. */
    int total();

    /** Returns the number of dead letters handled so far. */
    int done();

    /** Returns the reason for which the job has ended early, such as a full target. */
    Optional<MpregException> failure();

    /** Stops after the current batch. */
    void cancel();

    /** Waits until a majority of the queue's replicas has the removals. */
    void awaitReplicas();
}
