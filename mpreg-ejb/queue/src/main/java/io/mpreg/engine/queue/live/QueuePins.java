package io.mpreg.engine.queue.live;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The work that keeps one queue on this node. A move refuses further pins, and waits for the rest.
 *
 * <p><b>Threads.</b> Thread-safe, without a lock.
 */
public final class QueuePins {
    private final BooleanSupplier hasLease;
    private final AtomicInteger pins = new AtomicInteger();
    private final AtomicInteger jobs = new AtomicInteger();
    private final AtomicReference<CompletableFuture<Void>> betweenJobs =
            new AtomicReference<>(new CompletableFuture<>());
    private final AtomicInteger edits = new AtomicInteger();
    private volatile boolean withheld;
    private volatile boolean leaving;

    public QueuePins(BooleanSupplier hasLease) {
        this.hasLease = hasLease;
    }

    /**
     * Keeps the queue on this node until {@link #unpin}; returns false if it has begun to leave.
     */
    public boolean pin() {
        pins.incrementAndGet();
        if (leaving) {
            unpin();
            return false;
        }
        return true;
    }

    public void unpin() {
        pins.decrementAndGet();
    }

    /** Starts work on a pinned queue, and unpins it when the work has ended. */
    public <T> CompletableFuture<T> unpinAfter(Supplier<CompletableFuture<T>> work) {
        CompletableFuture<T> result;
        try {
            result = work.get();
        } catch (RuntimeException e) {
            unpin();
            throw e;
        }
        result.whenComplete((value, failure) -> unpin());
        return result;
    }

    /**
     * Pins the queue for work of several writes, until {@link #endJob}. An orderly change of the
     * leader waits for it too. Returns false if the queue has begun to leave, or this node has no
     * lease.
     */
    public boolean beginJob() {
        jobs.incrementAndGet();
        boolean begun = hasLease.getAsBoolean() && pin();
        if (!begun) {
            jobs.decrementAndGet();
        }
        return begun;
    }

    public void endJob() {
        unpin();
        if (jobs.decrementAndGet() == 0) {
            Objects.requireNonNull(betweenJobs.getAndSet(new CompletableFuture<>())).complete(null);
        }
    }

    /**
     * Returns a future that completes when a job ends and no other one runs, before its thread can
     * begin the next.
     */
    public CompletableFuture<Void> betweenJobs() {
        return Objects.requireNonNull(betweenJobs.get()).copy();
    }

    public boolean hasJob() {
        return jobs.get() > 0;
    }

    public boolean isPinned() {
        return pins.get() > 0;
    }

    /**
     * Counts the end of a message's edit, within its job. A copy that began earlier is outdated.
     */
    public void edited() {
        edits.incrementAndGet();
    }

    public int edits() {
        return edits.get();
    }

    /**
     * Sets whether consumers get nothing new, so that they settle before a move. Requests go on.
     */
    public void withhold(boolean now) {
        withheld = now;
    }

    /** Returns whether a consumer may take further messages. */
    public boolean mayDeliver() {
        return !withheld && hasLease.getAsBoolean();
    }

    /** Refuses further pins, because the queue moves to another node. */
    public void beginLeaving() {
        leaving = true;
    }

    public boolean isLeaving() {
        return leaving;
    }

    /** Takes back {@link #beginLeaving}. */
    public void stay() {
        leaving = false;
    }
}
