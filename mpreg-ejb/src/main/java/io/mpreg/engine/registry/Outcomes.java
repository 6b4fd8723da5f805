package io.mpreg.engine.registry;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The results of finished changes, for callers that have blocked. */
final class Outcomes {
    private Outcomes() {}

    /** Returns the result, or throws the failure with its own type. */
    static <T> T of(CompletableFuture<T> change) {
        try {
            return change.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : e;
        }
    }
}
