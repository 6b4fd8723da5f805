package io.mpreg.executor;

import io.mpreg.concurrent.WorkerPool;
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
    private final WorkerPool callbacks;
    private final Platform platform;

    public ServerPlatform(WorkerSettings settings, ThreadFactory managedThreads) {
        threads = new NodeThreads(managedThreads);
        timers = new ThreadTimers(threads);
        workers = settings.pool(threads, timers);
        callbacks = settings.pool(threads, timers);
        platform = new Platform(Clock.system(), timers, workers, threads, callbacks);
    }

    public Platform platform() {
        return platform;
    }

    /** Replaces the pools' threads, to discard the thread locals that applications left in them. */
    public void renewThreads() {
        workers.renew();
        callbacks.renew();
    }

    @Override
    public void close() {
        // The last tasks of the engine may still complete the futures of applications.
        workers.close();
        callbacks.close();
        timers.close();
        threads.close();
    }
}
