package io.mpreg.engine.time;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of tasks on a thread of their own, for work that waits for a disk or that busy workers
 * must not delay, such as a replica's. In a simulation it borrows the workers.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class DedicatedLoop implements Executor {
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final int TASKS_PER_TURN = 1024;

    private final AtomicReference<@Nullable Runnable> turn = new AtomicReference<>();
    private final @Nullable Worker worker;
    private final SerialLoop serial;
    private volatile boolean stopped;

    public DedicatedLoop(Platform platform, boolean dedicated) {
        Worker own = dedicated ? Worker.of(platform.threads(), this::work) : null;
        worker = own;
        Executor executor =
                own == null
                        ? platform.workers()
                        : task -> {
                            turn.set(task);
                            own.wake();
                        };
        // The owner bounds the number of waiting tasks.
        serial = new Scheduler(executor, platform, () -> stopped).loop(TASKS_PER_TURN);
        if (own != null) {
            own.start();
        }
    }

    @Override
    public void execute(Runnable task) {
        serial.execute(task);
    }

    /** Runs a task on the calling thread if no other one runs. */
    public void executeHere(Runnable task) {
        serial.executeHere(task);
    }

    /** Drops the waiting tasks, and ends the thread after the running one. */
    public void stop() {
        serial.close();
        stopped = true;
        if (worker != null) {
            worker.wake();
        }
    }

    private void work() {
        while (!stopped) {
            Runnable next = turn.getAndSet(null);
            if (next != null) {
                next.run();
            } else {
                Objects.requireNonNull(worker)
                        .await(() -> !stopped && turn.get() == null, Duration.ZERO, IDLE);
            }
        }
    }
}
