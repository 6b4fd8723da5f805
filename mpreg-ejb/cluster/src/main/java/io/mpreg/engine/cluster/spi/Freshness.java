package io.mpreg.engine.cluster.spi;

import java.util.concurrent.CompletableFuture;

/**
 * The part of a {@link Standing} that says whether this node may route messages.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks.
 */
public interface Freshness {

    /**
     * Returns whether this node misses no definition and has the catalog of every member in its
     * view. It is cheap enough for each message.
     */
    boolean isCurrent();

    /**
     * Returns a future that completes when this node is current. After a bounded wait it fails with
     * {@code UNAVAILABLE}, and says what the node waits for.
     */
    CompletableFuture<Void> whenCurrent();
}
