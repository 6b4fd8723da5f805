package io.mpreg.engine.queue.spi.client;

import java.util.concurrent.CompletableFuture;

/**
 * The credit that a pull consumer has for one take. It ends when it is used up, when it has had a
 * delivery and no further message waits, or when it is drained and no message waits.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface PullGrant {

    /** The result of a grant whose consumer has left its owner, with or without deliveries. */
    int BROKEN = -1;

    /** Ends the wait for a first message. It does nothing after the grant has ended. */
    void drain();

    /**
     * Returns a future of the number of deliveries, which completes after the listener has had the
     * last one. It need not complete once the consumer has ended.
     */
    CompletableFuture<Integer> ended();
}
