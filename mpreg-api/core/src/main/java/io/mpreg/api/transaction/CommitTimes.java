package io.mpreg.api.transaction;

import io.mpreg.api.codec.Compatibility;
import java.util.Optional;

/**
 * The mark of a prepared transaction whose delays and times to live count from its commit, as in
 * 0.2.0. Receivers do not get it.
 *
 * <p><b>Threads.</b> Stateless.
 *
 * @since 0.4
 */
public final class CommitTimes {

    private CommitTimes() {}

    /** Marks a send or publication. */
    public static DeferredOperation mark(DeferredOperation operation) {
        return EarlyOperations.withHeaders(
                operation, headers -> headers.with(Compatibility.KEY, "0.2"));
    }

    /** Returns an operation without the mark; empty if it has none. */
    public static Optional<DeferredOperation> unmarked(DeferredOperation operation) {
        return EarlyOperations.headers(operation)
                .get(Compatibility.KEY)
                .map(
                        any ->
                                EarlyOperations.withHeaders(
                                        operation, headers -> headers.without(Compatibility.KEY)));
    }
}
