package io.mpreg.engine.rpc.workflow;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The wait for a request's record, with the tasks that have come meanwhile. A future alone would
 * not keep their order, which is that of the request's events.
 *
 * <p><b>Threads.</b> Thread-safe. Tasks run under its lock, and must not block.
 */
final class PendingStore {

    final CompletableFuture<Void> stored = new CompletableFuture<>();

    // Guarded by this.
    private final List<Consumer<Boolean>> tasks = new ArrayList<>(0);
    private @Nullable Boolean outcome;

    /** Runs a task once it is known whether the request is stored. */
    synchronized void then(Consumer<Boolean> task) {
        if (outcome == null) {
            tasks.add(task);
        } else {
            task.accept(outcome);
        }
    }

    synchronized void decide(boolean isStored) {
        outcome = isStored;
        tasks.forEach(task -> task.accept(isStored));
        tasks.clear();
    }
}
