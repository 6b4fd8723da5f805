package io.mpreg.api.cdi.bean;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.wire.Millis;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the calls of annotated methods in flight, and refuses new ones once the application stops.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CallsInFlight {

    private final AtomicInteger calls = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition idle = lock.newCondition();

    /** The actions that fail the open stages, and end the waits for futures. */
    private final Set<Runnable> stages = ConcurrentHashMap.newKeySet();

    /** The actions that end the waits for events. */
    private final Set<Runnable> waits = ConcurrentHashMap.newKeySet();

    private volatile boolean waitsEnded;
    private volatile boolean stopping;
    private volatile boolean abandoned;
    private volatile BooleanSupplier starting = () -> false;

    public void startsWith(BooleanSupplier application) {
        starting = application;
    }

    /** Returns whether the application's startup code still runs. */
    public boolean isStarting() {
        return starting.getAsBoolean();
    }

    /** Counts a new call; returns false if the application is stopping. */
    public boolean enter() {
        calls.incrementAndGet();
        if (stopping) {
            leave();
            return false;
        }
        return true;
    }

    /** Counts the end of a call. */
    public void leave() {
        if (calls.decrementAndGet() == 0 && stopping) {
            lock.lock();
            try {
                idle.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    /** Refuses all further calls. */
    public void stop() {
        stopping = true;
        endWaits();
    }

    /** Ends all waits in {@link #awaitEvent}, also later ones, but still allows calls. */
    public void endWaits() {
        waitsEnded = true;
        waits.forEach(Runnable::run);
    }

    /**
     * Waits for an event; returns false if the stop or {@link #endWaits} has come, which completes
     * it. The test kit can tell that a future has released its thread, but not that a latch has.
     */
    public boolean awaitEvent(CompletableFuture<Boolean> event) throws InterruptedException {
        Runnable end = () -> event.complete(true);
        waits.add(end);
        try {
            if (!waitsEnded) {
                event.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("an event cannot fail", e);
        } finally {
            waits.remove(end);
        }
        return !waitsEnded;
    }

    public boolean isIdle() {
        return calls.get() == 0;
    }

    public boolean isStopping() {
        return stopping;
    }

    /** Returns a copy of a method's stage that also fails when the calls are abandoned. */
    public CompletableFuture<@Nullable Object> untilAbandoned(CompletionStage<?> stage) {
        CompletableFuture<@Nullable Object> copy = new CompletableFuture<>();
        Runnable fail = () -> copy.completeExceptionally(stopped());
        stages.add(fail);
        stage.whenComplete(
                (value, failure) -> {
                    stages.remove(fail);
                    if (failure == null) {
                        copy.complete(value);
                    } else {
                        copy.completeExceptionally(failure);
                    }
                });
        if (abandoned) {
            abandon();
        }
        return copy;
    }

    /** Waits for a method's future until the calls are abandoned, and throws its failure. */
    public @Nullable Object valueOf(Future<?> future) throws Exception {
        // Only an interrupt ends a wait for a plain future. A task keeps it from coming late.
        FutureTask<@Nullable Object> wait = new FutureTask<>(() -> outcome(future));
        Runnable end = () -> wait.cancel(true);
        stages.add(end);
        if (!abandoned) {
            wait.run();
        }
        stages.remove(end);
        if (wait.isCancelled()) {
            Thread.interrupted();
        } else if (wait.isDone()) {
            return outcome(wait);
        }
        if (future.isDone()) {
            return outcome(future);
        }
        throw stopped();
    }

    private static @Nullable Object outcome(Future<?> future) throws Exception {
        while (true) {
            try {
                // The test kit gives a timed wait longer to end before it counts as blocked.
                return future.get(1, TimeUnit.DAYS);
            } catch (TimeoutException e) {
                // The method's own limit is the time-out of its delivery or call.
            } catch (ExecutionException e) {
                throw e.getCause() == null ? e : BeanInvoker.unwrap(e.getCause());
            }
        }
    }

    /**
     * Ends the calls that wait for a stage or a future, which a stopped container never completes.
     */
    public void abandon() {
        abandoned = true;
        for (Runnable fail : List.copyOf(stages)) {
            stages.remove(fail);
            fail.run();
        }
    }

    private static MpregException stopped() {
        return MpregException.of(ErrorCode.PROVIDER_UNREACHABLE, "it did not end in time");
    }

    /** Waits for the calls in flight, and returns the number still running. */
    public int await(Duration limit) {
        long left = Millis.bounded(limit).toNanos();
        lock.lock();
        try {
            while (calls.get() > 0 && left > 0) {
                left = idle.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
        return calls.get();
    }

    /** Returns a method's result, or the value for which it waits if that is a stage. */
    public @Nullable Object awaited(@Nullable Object result) throws Exception {
        return result instanceof CompletionStage<?> stage ? valueOf(untilAbandoned(stage)) : result;
    }
}
