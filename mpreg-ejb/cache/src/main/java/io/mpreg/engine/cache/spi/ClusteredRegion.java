package io.mpreg.engine.cache.spi;

import java.util.concurrent.CompletableFuture;

/**
 * The dependence of a region on other nodes, for sessions. The engine's cache clients implement it.
 */
public interface ClusteredRegion {
    /** Returns whether an atomic operation waits for other nodes. */
    boolean atomicsBlock();

    /** Returns whether an operation on a data structure waits for other nodes. */
    boolean structureBlocks(String operation);

    /** Returns whether a read may wait for entries that the node still fetches. */
    boolean readsBlock();

    /** Returns whether changes of entries go to other nodes. */
    boolean isShared();

    /** Completes when the other nodes have applied this node's changes so far, or are silent. */
    CompletableFuture<Void> delivered();
}
