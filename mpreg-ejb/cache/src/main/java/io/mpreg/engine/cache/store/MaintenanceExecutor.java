package io.mpreg.engine.cache.store;

import io.mpreg.engine.time.Clock;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/*
 * Caffeine buffers reads and writes, and periodically requests a run that reorders and evicts entries. Waking another thread costs more than the run itself.
 */
/**
 * Runs a store's maintenance on the calling thread at a limited rate. A task that comes too soon is
 * deferred until {@link #catchUp}.
 *
 * <p><b>Threads.</b> Thread-safe. One thread at a time calls {@link #execute}.
 */
final class MaintenanceExecutor implements Executor {

    private static final long PAUSE_NANOS = 100_000;

    private final Clock clock;
    private volatile long last;
    private volatile @Nullable Runnable due;

    MaintenanceExecutor(Clock clock) {
        this.clock = clock;
        this.last = clock.nanos() - PAUSE_NANOS;
    }

    @Override
    public void execute(Runnable task) {
        long now = clock.nanos();
        if (now - last < PAUSE_NANOS) {
            due = task;
        } else {
            last = now;
            task.run();
        }
    }

    /** Runs the deferred task, if any. */
    void catchUp() {
        Runnable task = due;
        if (task != null) {
            due = null;
            last = clock.nanos();
            task.run();
        }
    }
}
