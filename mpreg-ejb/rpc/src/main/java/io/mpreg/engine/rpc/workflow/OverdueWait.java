package io.mpreg.engine.rpc.workflow;

import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.history.WorkflowView;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A wait whose time is over. Its event or signal may have been confirmed in time and still lie
 * elsewhere, so the wait ends only after a catch-up that has met no obstacle. Not thread-safe.
 */
final class OverdueWait {
    private static final long FIRST_PAUSE_MS = 1_000;
    private static final long MAX_PAUSE_MS = 60_000;

    /** The source of the events and signals of one workflow. */
    interface CatchUp {
        /**
         * Yields empty once all that was confirmed until a time has been offered to a wait, or else
         * the obstacle. It never fails.
         */
        CompletableFuture<Optional<String>> until(EventPlan wait, long time);
    }

    final long expiry;
    private final long since;
    private @Nullable CompletableFuture<Optional<String>> answer;
    private long askAt;
    private String obstacle = "the stored messages cannot be read now";

    OverdueWait(long expiry, long now) {
        this.expiry = expiry;
        this.since = now;
    }

    /**
     * Catches up, and returns the time of the next look; empty if the wait may end.
     *
     * @param wake runs when an answer comes after the return
     */
    OptionalLong nextLook(EventPlan wait, long now, CatchUp source, Runnable wake) {
        if (answer == null && askAt <= now) {
            answer = source.until(wait, expiry);
            if (!answer.isDone()) {
                var unused = answer.thenRun(wake);
            }
        }
        if (answer != null && answer.isDone()) {
            Optional<String> met = answer.join();
            if (met.isEmpty()) {
                return OptionalLong.empty();
            }
            obstacle = met.get();
            answer = null;
            askAt = now + Math.min(MAX_PAUSE_MS, Math.max(0, now - since) + FIRST_PAUSE_MS);
        }
        return OptionalLong.of(answer == null ? askAt : now + MAX_PAUSE_MS);
    }

    /** Returns the obstacle, if it has lasted so long that an operator should know. */
    Optional<String> trouble(EventPlan wait, long now) {
        return now - since < WorkflowView.STUCK_MS
                ? Optional.empty()
                : Optional.of(
                        "its wait for '"
                                + wait.spec().pattern()
                                + "' is over, but cannot end: "
                                + obstacle);
    }
}
