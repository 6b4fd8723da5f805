package io.mpreg.engine.rpc.spi;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The way of a node's durable requests to the other members.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
public interface RequestMoves {

    /** The queue of a node's own requests. */
    String QUEUE = "mpreg.rpc.calls";

    /** The queue of the replicated requests of all nodes. */
    String REPLICATED_QUEUE = "mpreg.rpc.replicated.calls";

    /**
     * Returns whether a node had open requests when this one last heard of it; empty if it never
     * has.
     */
    Optional<Boolean> hadOpenRequests(String node);

    /** Begins to give the requests away, and takes no others. */
    void leave();

    /** Undoes {@link #leave}. Whatever has moved stays where it is. */
    void stay();

    /** Returns the number of requests that have not moved, without those below an age. */
    long remaining(Duration age);

    /**
     * Returns whether each request and result has been offered since {@link #leave}, and the
     * members were told if none is left.
     */
    boolean hasOfferedAll();

    /**
     * Gives the requests away for a stop. The future completes when no more will move, or after a
     * limit.
     */
    CompletableFuture<?> handOver(Duration limit);
}
