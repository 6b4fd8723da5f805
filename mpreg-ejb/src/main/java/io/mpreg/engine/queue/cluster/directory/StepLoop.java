package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.concurrent.SerialExecutor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the step of a state machine after each wake-up, one step at a time. Wake-ups that come
 * before a step share it, which gathers work into runs.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class StepLoop {
    private final OwnerContext context;
    private final SerialExecutor<Runnable> serial;
    private final Runnable turn;
    private final AtomicBoolean due = new AtomicBoolean();
    private final AtomicBoolean timed = new AtomicBoolean();

    public StepLoop(OwnerContext context, Runnable step) {
        this.context = context;
        this.serial = context.serial();
        this.turn =
                () -> {
                    due.set(false);
                    step.run();
                };
    }

    public void wake() {
        if (!due.get() && due.compareAndSet(false, true)) {
            serial.offer(turn);
        }
    }

    /** Runs a step on the calling thread, unless one is running. */
    public void wakeHere() {
        serial.offerHere(turn);
    }

    /** Wakes after a delay, unless an earlier call is still waiting. */
    public void wakeAfter(Duration delay) {
        if (timed.compareAndSet(false, true)) {
            context.shared()
                    .platform
                    .timers()
                    .schedule(
                            delay,
                            () -> {
                                timed.set(false);
                                wake();
                            });
        }
    }

    /** Wakes when a future is done, and returns it. */
    public <T> CompletableFuture<T> wakeWhen(CompletableFuture<T> future) {
        future.whenComplete((value, failure) -> wake());
        return future;
    }
}
