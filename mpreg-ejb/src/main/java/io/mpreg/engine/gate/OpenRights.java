package io.mpreg.engine.gate;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregException;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The things that were authorized once and stay open, such as subscriptions and consumers. A review
 * repeats their checks, and ends those that fail.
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

    Watch add(Runnable check, Consumer<MpregException> end) {
        Watch watch = new Watch(check, end);
        open.add(watch);
        watch.confirm();
        return watch;
    }

    /** Returns a watch that is never reviewed. */
    Watch none() {
        return new Watch(() -> {}, why -> {});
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
            MpregException why = watch.ending == null ? watch.refusal() : null;
            if (why != null) {
                revoked.increment();
                watch.ending = CompletableFuture.runAsync(() -> watch.end(why), workers);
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
        private final Runnable check;
        private final Consumer<MpregException> end;

        // Guarded by the lock of the reviews.
        private @Nullable CompletableFuture<Void> ending;

        private Watch(Runnable check, Consumer<MpregException> end) {
            this.check = check;
            this.end = end;
        }

        /**
         * Repeats the check after the thing has begun or grown: a review between its authorization
         * and now has missed that.
         */
        public void confirm() {
            if (refusal() != null) {
                reviewLater.run();
            }
        }

        private @Nullable MpregException refusal() {
            try {
                check.run();
                return null;
            } catch (MpregAccessException e) {
                return e;
            }
        }

        private void end(MpregException why) {
            try {
                end.accept(why);
            } catch (RuntimeException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "something that has lost its right did not end in order",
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
