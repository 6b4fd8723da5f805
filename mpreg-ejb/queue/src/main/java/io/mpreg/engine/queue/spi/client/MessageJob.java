package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.MpregException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The redrive, move or removal of selected messages. Thread-safe. */
public interface MessageJob {
    /** Starts on the caller's thread. The result is the number of handled messages. */
    CompletableFuture<Integer> begin();

    /** Returns the number of selected messages. */
    int total();

    /** Returns the number of messages handled so far. */
    int done();

    /** Returns the reason for which the job has ended early, such as a full target. */
    Optional<MpregException> failure();

    /** Stops after the current batch. */
    void cancel();

    /** Waits until a majority of the queue's replicas has the removals. */
    void awaitReplicas();
}
