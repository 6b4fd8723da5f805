package io.mpreg.bench.locks;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/**
 * A cluster whose locks are measured, with one client for each of its nodes.
 *
 * @param name the name in the results
 * @param counter adds 1 to one counter through the client of an index
 * @param settings the facts that each result states
 */
public record LockSubject(
        String name,
        Locking locking,
        Optional<IntFunction<CompletionStage<?>>> counter,
        Map<String, Object> settings) {

    /** The number of nodes, and of clients. */
    public static final int NODES = 3;

    /** The use of a lock. */
    @FunctionalInterface
    public interface Locking {
        /** Waits for a lock through the client of an index, runs an action, and releases it. */
        void hold(int client, String lock, Runnable action);
    }
}
