package io.mpreg.engine.rpc.workflow;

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
    private static final long MIN_PAUSE_MS = 1_000;
    private static final long MAX_PAUSE_MS = 60_000;

    /** The catch-up of one wait. */
    interface CatchUp {
        /**
         * Yields empty once all that was confirmed in time has been offered to the wait, or else
         * the obstacle. It never fails.
         */
        CompletableFuture<Optional<String>> run();
    }

    final long expiry;
    private final long since;
    private final CatchUp catchUp;
    private @Nullable CompletableFuture<Optional<String>> answer;
    private long askAt;
    private String obstacle = "the stored messages cannot be read now";

    OverdueWait(long expiry, long now, CatchUp catchUp) {
        this.catchUp = catchUp;
        this.expiry = expiry;
        this.since = now;
    }

    /**
     * Catches up, and returns the time of the next look; empty if the wait may end.
     *
     * @param wake runs when an answer comes after the return
     */
    OptionalLong nextLook(long now, Runnable wake) {
        if (answer == null && askAt <= now) {
            answer = catchUp.run();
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
            askAt = now + pauseAfter(now - since);
        }
        return OptionalLong.of(answer == null ? askAt : now + MAX_PAUSE_MS);
    }

    /* Most obstacles end with a takeover, within seconds. Longer ones must cost few looks. */
    private static long pauseAfter(long waitedMs) {
        return Math.min(MAX_PAUSE_MS, Math.max(MIN_PAUSE_MS, waitedMs / 4));
    }

    /** Returns the obstacle, if it has lasted so long that an operator should know. */
    Optional<String> trouble(String subject, long now) {
        boolean hasEnded = answer != null && answer.isDone() && answer.join().isEmpty();
        return hasEnded || now - since < WorkflowView.STUCK_MS
                ? Optional.empty()
                : Optional.of(subject + " is over, but cannot end: " + obstacle);
    }
}
