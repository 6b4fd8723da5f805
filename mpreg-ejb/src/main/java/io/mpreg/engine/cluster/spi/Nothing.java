package io.mpreg.engine.cluster.spi;

import java.util.concurrent.CompletableFuture;

/** The request of a question without arguments, and the answer that only confirms. */
public enum Nothing {
    VALUE;

    /** Returns a future that confirms the end of some work, or fails with it. */
    public static CompletableFuture<Nothing> after(CompletableFuture<?> work) {
        return work.thenApply(result -> VALUE);
    }
}
