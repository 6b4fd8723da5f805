package io.mpreg.ledger;

import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.PartnerService.Request;
import java.io.InterruptedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The place where one planning step at a time is held just before or after its commit, so that an
 * event can be aimed at a change of stage. Thread-safe.
 */
final class StageGate {

    /** Less than the timeout of a step, so no second try overtakes one that is held. */
    private static final int LONGEST_HOLD_SECONDS = 20;

    /** The time in which an application's stop has come to wait for its methods. */
    private static final int STOP_MS = 10;

    /**
     * A planning step that waits at the end of a stage.
     *
     * @param end yields whether the stop of its application has ended the wait
     */
    record Hold(
            int node, long process, int stage, boolean committed, CompletableFuture<Boolean> end) {
        boolean lasts() {
            return !end.isDone();
        }

        boolean hasMetStop() {
            return end.getNow(false);
        }

        void release() {
            end.complete(false);
        }
    }

    private final Set<List<Object>> passed = new HashSet<>();
    private @Nullable Request awaited;
    private int skips;
    private @Nullable Hold held;

    /** Lets some planning steps pass a moment, and holds the next one in its first try. */
    synchronized void arm(boolean committed, int passing) {
        awaited = committed ? Request.PLANNED : Request.PLANNING;
        skips = passing;
    }

    synchronized Optional<Hold> held() {
        return Optional.ofNullable(held);
    }

    /** Releases the step that is held, and holds no other. */
    synchronized void open() {
        held().ifPresent(Hold::release);
        held = null;
        awaited = null;
    }

    void pass(int node, Request request, Entry entry) throws InterruptedIOException {
        Hold hold =
                new Hold(
                        node,
                        entry.id() / 10,
                        (int) (entry.id() % 10),
                        request == Request.PLANNED,
                        new CompletableFuture<>());
        synchronized (this) {
            if (!passed.add(List.of(request, entry)) || request != awaited || skips-- > 0) {
                return;
            }
            awaited = null;
            held = hold;
        }
        try {
            // The kit would take a wait with a timeout for work.
            hold.end.completeOnTimeout(false, LONGEST_HOLD_SECONDS, TimeUnit.SECONDS).get();
        } catch (InterruptedException killed) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node has ended");
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } finally {
            hold.release();
        }
    }

    /** Lets a step go on amid the stop of its application, which would otherwise wait for it. */
    synchronized void stopping(int node) {
        if (held != null && held.node == node) {
            Hold hold = held;
            CompletableFuture.delayedExecutor(STOP_MS, TimeUnit.MILLISECONDS)
                    .execute(() -> hold.end.complete(true));
        }
    }
}
