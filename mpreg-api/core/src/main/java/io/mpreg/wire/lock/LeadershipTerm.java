package io.mpreg.wire.lock;

import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LeadershipListener;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One leadership, and the lock that its listener sees. The lease is renewed until the listener has
 * been told of the end, and is released only then.
 *
 * <p><b>Threads.</b> Thread-safe. No foreign code runs under its lock.
 */
final class LeadershipTerm implements FencedLock {

    /** The part of the time to live for which an end waits for the beginning to return. */
    private static final int PATIENCE = 20;

    private final RenewedLock lock;
    private final Duration patience;
    private final LeadershipListener listener;
    private final LeaseThreads threads;
    private final CompletableFuture<Void> begun = new CompletableFuture<>();
    private final CompletableFuture<Void> ending = new CompletableFuture<>();
    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private volatile @Nullable Thread deposing;

    // Guarded by this.
    private boolean told;
    private boolean ended;

    LeadershipTerm(
            RenewedLock lock, Duration ttl, LeadershipListener listener, LeaseThreads threads) {
        this.lock = lock;
        // A closing client waits for the end, however long the lease is.
        this.patience = Collections.min(List.of(ttl.dividedBy(PATIENCE), Duration.ofMillis(500)));
        this.listener = listener;
        this.threads = threads;
    }

    /**
     * Tells the listener. The result completes when the term is over and both calls have returned.
     */
    CompletableFuture<Void> run() {
        lock.onLost(this::end);
        threads.call(name(), this::begin)
                .thenAccept(
                        succeeded -> {
                            begun.complete(null);
                            if (!succeeded) {
                                end();
                            }
                        });
        return CompletableFuture.allOf(begun, over);
    }

    private void begin() {
        boolean held = lock.isHeld();
        synchronized (this) {
            if (ended || !held) {
                return;
            }
            told = true;
        }
        listener.elected(this);
    }

    /** Ends the term. The result completes when the lock is released, and never fails. */
    CompletableFuture<Void> end() {
        boolean tells;
        synchronized (this) {
            if (ended) {
                return over;
            }
            ended = true;
            tells = told;
        }
        ending.complete(null);
        CompletableFuture<?> known =
                tells
                        // The wait keeps the end from overtaking a beginning that is about to run.
                        ? threads.within(patience, begun)
                                .thenCompose(any -> threads.call(name(), this::depose))
                        : CompletableFuture.completedFuture(true);
        known.thenCompose(any -> lock.release()).thenRun(() -> over.complete(null));
        return over;
    }

    private void depose() {
        deposing = Thread.currentThread();
        try {
            listener.deposed();
        } finally {
            deposing = null;
        }
    }

    /** Returns whether the calling thread is the one that tells the listener of the end. */
    boolean isDeposingThread() {
        return Thread.currentThread().equals(deposing);
    }

    RenewedLock lock() {
        return lock;
    }

    @Override
    public String name() {
        return lock.name();
    }

    @Override
    public long fence() {
        return lock.fence();
    }

    @Override
    public boolean isHeld() {
        return lock.isHeld() && !ending.isDone();
    }

    @Override
    public void onLost(Runnable action) {
        Objects.requireNonNull(action, "action");
        ending.thenRun(() -> threads.call(name(), action));
    }

    @Override
    public void close() {
        end();
    }

    @Override
    public String toString() {
        return lock.toString();
    }
}
