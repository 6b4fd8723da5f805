package io.mpreg.executor;

import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import java.util.concurrent.ThreadFactory;

/**
 * The engine's {@link Platform} on the server's managed threads.
 *
 * <p>All threads come from the managed thread factory. The managed executor does not fit: operators
 * size it for short tasks, servers report its long tasks as stuck, and it may shut down before the
 * application does.
 *
 * <p><b>Threads.</b> {@link #close} ends all threads.
 */
public final class ServerPlatform implements AutoCloseable {

    private final NodeThreads threads;
    private final ThreadTimers timers;
    private final WorkerPool workers;
    private final Platform platform;

    public ServerPlatform(WorkerSettings settings, ThreadFactory managedThreads) {
        threads = new NodeThreads(managedThreads);
        timers = new ThreadTimers(threads);
        workers = new WorkerPool(settings, threads, timers);
        platform = new Platform(Clock.system(), timers, workers, threads);
    }

    public Platform platform() {
        return platform;
    }

    /** The threads for listeners and functions. */
    public WorkerPool workers() {
        return workers;
    }

    @Override
    public void close() {
        workers.close();
        timers.close();
        threads.close();
    }
}
