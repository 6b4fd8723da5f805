package io.mpreg.engine.gate;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregException;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The things that were authorized once and stay open, such as subscriptions and consumers. A review
 * repeats their checks, and ends those that fail. It also resumes the things that wait for a right.
 *
 * <p><b>Bounds.</b> One entry for each open thing, whose own system limits their number.
 *
 * <p><b>Threads.</b> Thread-safe. Only checks run under the lock.
 */
public final class OpenRights {
    private static final System.Logger LOG = System.getLogger(OpenRights.class.getName());

    private final Set<Watch> open = ConcurrentHashMap.newKeySet();
    private final LongAdder revoked = new LongAdder();
    private volatile Runnable reviewLater = () -> {};

    OpenRights() {}

    /** Sets the action that has a {@link #review} made on another thread. */
    public void whenDue(Runnable action) {
        reviewLater = action;
    }

    /** Watches for the loss of a right. */
    Watch add(Runnable check, Consumer<MpregException> end) {
        return add(
                () ->
                        refusal(check)
                                .map(
                                        why ->
                                                () -> {
                                                    revoked.increment();
                                                    end.accept(why);
                                                }));
    }

    private Watch add(Supplier<Optional<Runnable>> due) {
        Watch watch = new Watch(due);
        open.add(watch);
        watch.confirm();
        return watch;
    }

    /** Watches for the return of a right. */
    Watch await(Runnable check, Runnable resume) {
        return add(() -> refusal(check).isEmpty() ? Optional.of(resume) : Optional.empty());
    }

    /** Runs a check, and returns its denial. */
    public static Optional<MpregException> refusal(Runnable check) {
        try {
            check.run();
            return Optional.empty();
        } catch (MpregAccessException e) {
            return Optional.of(e);
        }
    }

    /** Returns a watch that is never reviewed. */
    Watch none() {
        return new Watch(Optional::empty);
    }

    /**
     * Checks all open things.
     *
     * @param workers runs each end by itself, because it may wait for a listener
     * @return a future that completes when everything without a right has ended; it never fails
     */
    public synchronized CompletableFuture<Void> review(Executor workers) {
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        for (Watch watch : open) {
            if (watch.ending == null) {
                watch.ending =
                        watch.due
                                .get()
                                .map(
                                        action ->
                                                CompletableFuture.runAsync(
                                                        () -> watch.end(action), workers))
                                .orElse(null);
            }
            if (watch.ending != null) {
                ends.add(watch.ending);
            }
        }
        return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new));
    }

    /** Returns the number of things that are watched. */
    public int size() {
        return open.size();
    }

    /** Returns the number of things that were ended. */
    public long revoked() {
        return revoked.sum();
    }

    /** The entry of one open thing, which closes it at its end. */
    public final class Watch {
        /** Returns the action that the present rules call for, which ends the watch. */
        private final Supplier<Optional<Runnable>> due;

        // Guarded by the lock of the reviews.
        private @Nullable CompletableFuture<Void> ending;

        private Watch(Supplier<Optional<Runnable>> due) {
            this.due = due;
        }

        /**
         * Repeats the check after the thing has begun or grown: a review between its authorization
         * and now has missed that.
         */
        public void confirm() {
            if (due.get().isPresent()) {
                reviewLater.run();
            }
        }

        private void end(Runnable action) {
            try {
                action.run();
            } catch (RuntimeException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "a subscription, consumer or function failed to follow a change of the rules",
                        LogText.of(e));
            } finally {
                close();
            }
        }

        public void close() {
            open.remove(this);
        }
    }
}
