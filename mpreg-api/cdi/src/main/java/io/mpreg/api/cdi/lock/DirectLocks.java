package io.mpreg.api.cdi.lock;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The locks that an application holds or awaits by direct calls of its node. The node would renew
 * them for ever, and keep the application's classes with them.
 *
 * <p><b>Bounds.</b> Those of the node's locks and waiters.
 *
 * <p><b>Threads.</b> Thread-safe. No foreign code runs under a monitor.
 */
final class DirectLocks {

    private static final System.Logger LOG = System.getLogger(DirectLocks.class.getName());

    private final Set<Held> held = ConcurrentHashMap.newKeySet();

    /** The actions that fail the open acquisitions. */
    private final Set<Runnable> awaited = ConcurrentHashMap.newKeySet();

    private volatile boolean stopped;

    /**
     * Returns the lock for the application.
     *
     * @throws MpregException if the application has stopped; the lock is released then
     */
    FencedLock track(FencedLock lock) {
        Held mine = new Held(lock);
        held.add(mine);
        if (stopped) {
            mine.close();
            throw stopping();
        }
        lock.onLost(() -> held.remove(mine));
        return mine;
    }

    /** Returns the acquisition for the application. Its failure or cancellation ends the node's. */
    CompletableFuture<Optional<FencedLock>> track(CompletableFuture<Optional<FencedLock>> request) {
        CompletableFuture<Optional<FencedLock>> result = new CompletableFuture<>();
        Runnable fail = () -> result.completeExceptionally(stopping());
        awaited.add(fail);
        result.whenComplete(
                (lock, failure) -> {
                    awaited.remove(fail);
                    request.cancel(false);
                });
        request.thenApply(lock -> lock.map(this::track))
                .whenComplete(
                        (lock, failure) -> {
                            if (failure != null) {
                                result.completeExceptionally(failure);
                            } else if (!result.complete(lock)) {
                                lock.ifPresent(FencedLock::close);
                            }
                        });
        if (stopped) {
            fail.run();
        }
        return result;
    }

    /** Tells the holders of their loss on this thread, and then releases their locks. */
    void releaseAll() {
        stopped = true;
        awaited.forEach(Runnable::run);
        List<Held> all = List.copyOf(held);
        all.forEach(Held::tellLoss);
        all.forEach(Held::close);
    }

    private static MpregException stopping() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE, "the application has stopped, and gets no lock");
    }

    /** A lock that is also lost when its application stops. */
    private final class Held extends ForwardingLock {
        // Guarded by this.
        private final List<Runnable> actions = new ArrayList<>(0);
        private boolean taken;

        Held(FencedLock lock) {
            super(lock);
        }

        @Override
        boolean hasEnded() {
            return stopped;
        }

        @Override
        public void onLost(Runnable action) {
            Objects.requireNonNull(action, "action");
            AtomicBoolean told = new AtomicBoolean();
            Runnable once =
                    () -> {
                        if (told.compareAndSet(false, true)) {
                            action.run();
                        }
                    };
            if (keep(once)) {
                lock.onLost(once);
            } else {
                once.run();
            }
        }

        private synchronized boolean keep(Runnable action) {
            return !taken && actions.add(action);
        }

        private synchronized List<Runnable> take() {
            taken = true;
            return List.copyOf(actions);
        }

        void tellLoss() {
            for (Runnable action : take()) {
                try {
                    action.run();
                } catch (RuntimeException e) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "a listener of the lock '" + name() + "' has failed",
                            LogText.of(e));
                }
            }
        }

        @Override
        public void close() {
            held.remove(this);
            lock.close();
        }
    }
}
