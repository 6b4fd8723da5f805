package io.mpreg.engine.consensus.raft;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The first failure of a {@link RaftRun}. MicroRaft logs most failures of its callbacks and goes
 * on, with a state that differs from the log's. So every callback reports here, and those with a
 * lasting effect do nothing once the run has failed.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RunFailure {

    private final AtomicReference<@Nullable Throwable> first = new AtomicReference<>();

    /** Returns the first failure; null while there is none. */
    @Nullable Throwable cause() {
        return first.get();
    }

    /** Runs an action, and records its failure in place of throwing it. */
    void record(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            first.compareAndSet(null, e);
        }
    }

    /** Works like {@link #record}, and skips the action after a failure. */
    void unlessFailed(Runnable action) {
        if (cause() == null) {
            record(action);
        }
    }

    /** Works like {@link #unlessFailed}, and throws unless the action has succeeded. */
    void require(Runnable action) {
        unlessFailed(action);
        Throwable cause = cause();
        if (cause != null) {
            throw new IllegalStateException("the replica has failed", cause);
        }
    }
}
