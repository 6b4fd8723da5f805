package io.mpreg.engine.registry.spi;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The registry of a cluster, with this node's relation to it.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks.
 */
public interface SharedRegistry extends Registry {
    /**
     * Returns whether the node has just started, and should wait for the others before it trusts
     * its disk.
     */
    boolean isStarting();

    /**
     * Returns whether the node has been current since its start, or serves without that by its
     * policy.
     */
    boolean isReady();

    /** Returns whether the node has been current since its start. */
    boolean hasBeenCurrent();

    /** Returns whether a change would now be agreed on by the cluster. */
    boolean isWritable();

    /**
     * Returns a future that completes when every node has the changes that this node has, or is not
     * current. A request that finds its change made already waits for it, because the request that
     * has made it may still be waiting. It takes a lease at most, and never fails.
     */
    CompletableFuture<Void> barrier();

    /** Returns whether another member has definitions that the registry does not have yet. */
    boolean othersImport();

    /** Returns whether a change would now be provisional. */
    boolean actsAlone();

    /** Returns what keeps this node from being current, and the remedy; empty if it is current. */
    String obstacle();

    /**
     * Returns the time on this node's wall clock since which it may have missed changes; empty if
     * it has caught up with all of them.
     */
    OptionalLong lapsedAt();

    /** Keeps {@link #lapsedAt} while a condition says that a system still needs it. */
    void keepLapseWhile(BooleanSupplier needed);

    /**
     * Makes the founding of a registry wait for all nodes, because any of them may hold this node's
     * former definitions. Call it before the cluster starts.
     */
    void expectAllNodes();

    /** Adds a listener for the moments at which this node becomes current. It must not block. */
    void onCurrent(Runnable listener);

    /**
     * Returns whether a member knows a later state of this node's queues than the one it has
     * started with.
     */
    boolean hasOldFolder();

    /** Sets the condition on which a node with an old folder becomes current. */
    void awaitOnOldFolder(BooleanSupplier condition);

    /** Adds a listener for the finding that the folder is old. It must not block. */
    void onOldFolder(Runnable listener);
}
