package io.mpreg.engine.time;

import io.mpreg.api.MpregException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * An executor on a pool of threads that runs tasks now or later, and refuses none.
 *
 * <p><b>Failure.</b> A task that the pool refuses is submitted again every 50 ms, because its
 * caller may hold a lock or be a thread that must not wait. Only while the owner of the pool stops
 * does it run on the calling thread. The callers bound the number of their tasks.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Scheduler implements Executor {

    /** The pause between two looks at a condition, or two attempts to reach another node. */
    public static final Duration POLL = Duration.ofMillis(25);

    private static final Duration AFTER_REFUSAL = Duration.ofMillis(50);
    private static final int TASKS_PER_TURN = 64;

    private final Executor pool;
    private final Platform platform;
    private final BooleanSupplier stopping;

    /**
     * Creates a scheduler with the clock and timers of a platform.
     *
     * @param stopping whether the pool may have ended for good
     */
    public Scheduler(Executor pool, Platform platform, BooleanSupplier stopping) {
        this.pool = pool;
        this.platform = platform;
        this.stopping = stopping;
    }

    @Override
    public void execute(Runnable task) {
        try {
            pool.execute(task);
        } catch (RuntimeException | OutOfMemoryError noThread) {
            // Servers refuse with different exceptions; the error means that no thread can be
            // created.
            if (stopping.getAsBoolean()) {
                task.run();
            } else {
                after(AFTER_REFUSAL, task);
            }
        }
    }

    /** Runs a task after a delay. */
    public Timers.Timer after(Duration delay, Runnable task) {
        return platform.timers().schedule(delay, () -> execute(task));
    }

    /** Runs the next round of an {@linkplain Timers#upkeep upkeep} after a delay. */
    public Timers.Timer upkeep(Duration delay, Runnable task) {
        return platform.timers().upkeep(delay, () -> execute(task));
    }

    /** Returns a future that completes on a thread of the pool after a delay. */
    public CompletableFuture<Void> pause(Duration delay) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        after(delay, () -> over.complete(null));
        return over;
    }

    /** Polls a condition. The result is false if it has not come true within the limit. */
    public CompletableFuture<Boolean> until(BooleanSupplier condition, Duration limit) {
        return until(condition, limit, POLL);
    }

    /** Polls a condition with a pause of its own. */
    public CompletableFuture<Boolean> until(
            BooleanSupplier condition, Duration limit, Duration pause) {
        return poll(
                () -> CompletableFuture.completedFuture(condition.getAsBoolean()),
                Deadlines.after(now(), limit),
                pause,
                new CompletableFuture<>());
    }

    /** Polls a condition whose answer takes time. A failed answer counts as false. */
    public CompletableFuture<Boolean> untilAnswered(
            Supplier<CompletableFuture<Boolean>> condition, Duration limit) {
        return poll(condition, Deadlines.after(now(), limit), POLL, new CompletableFuture<>());
    }

    private CompletableFuture<Boolean> poll(
            Supplier<CompletableFuture<Boolean>> condition,
            long end,
            Duration pause,
            CompletableFuture<Boolean> result) {
        condition
                .get()
                .exceptionally(failure -> false)
                .thenAccept(
                        met -> {
                            if (met || now() >= end) {
                                result.complete(met);
                            } else {
                                after(pause, () -> poll(condition, end, pause, result));
                            }
                        });
        return result;
    }

    private long now() {
        return platform.clock().nanos() / 1_000_000;
    }

    /** Creates a loop on the pool. */
    public SerialLoop loop() {
        return loop(TASKS_PER_TURN);
    }

    /** Creates a loop that gives its thread back to the pool after a number of tasks. */
    public SerialLoop loop(int tasksPerTurn) {
        return new SerialLoop(this, platform.timers(), tasksPerTurn);
    }

    /**
     * Runs a task of upkeep again and again, with a pause after each run, until the stop. A run
     * that fails for a known reason is put off.
     */
    public void repeat(Duration pause, Runnable task) {
        upkeep(
                pause,
                () -> {
                    if (stopping.getAsBoolean()) {
                        return;
                    }
                    try {
                        task.run();
                    } catch (MpregException e) {
                        System.getLogger(Scheduler.class.getName())
                                .log(System.Logger.Level.DEBUG, "a task of upkeep is put off", e);
                    } finally {
                        repeat(pause, task);
                    }
                });
    }
}
