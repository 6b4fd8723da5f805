package io.mpreg.concurrent;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Unwraps the failures of futures. */
public final class Futures {

    private Futures() {}

    /**
     * Returns the failure inside any number of {@link CompletionException}s and {@link
     * ExecutionException}s. Any other failure, and a wrapper without a cause, is returned as it is.
     */
    public static Throwable unwrap(Throwable failure) {
        Throwable current = failure;
        while (current instanceof CompletionException || current instanceof ExecutionException) {
            Throwable cause = current.getCause();
            if (cause == null) {
                break;
            }
            current = cause;
        }
        return current;
    }
}
