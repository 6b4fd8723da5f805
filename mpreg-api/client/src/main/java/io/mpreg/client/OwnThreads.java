package io.mpreg.client;

import io.mpreg.concurrent.WorkerPool;
import io.mpreg.wire.Millis;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A pool that grows for callbacks, one thread for the timer, and one for each connection. */
final class OwnThreads implements ClientThreads {

    static final int MAX_THREADS = 256;

    private static final int THREADS = Math.max(16, 2 * Runtime.getRuntime().availableProcessors());
    private static final int WAITING = 10_000;

    private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final ScheduledThreadPoolExecutor timer;
    private final WorkerPool workers;
    private final ThreadFactory connections;

    OwnThreads(String name, int maxThreads) {
        timer = new ScheduledThreadPoolExecutor(1, named(name + "-timer-"));
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        workers =
                new WorkerPool(
                        Math.min(THREADS, maxThreads),
                        maxThreads,
                        WAITING,
                        named(name + "-"),
                        this::after);
        connections = named(name + "-connection-");
    }

    private ThreadFactory named(String prefix) {
        AtomicInteger number = new AtomicInteger();
        return work -> daemon(work, prefix + number.incrementAndGet());
    }

    /*
     * The creating thread may belong to another application or to the node. What a thread inherits
     * from it would keep their classes in memory, so it inherits nothing.
     */
    private Thread daemon(Runnable work, String name) {
        Thread thread =
                Thread.ofPlatform()
                        .name(name)
                        .daemon()
                        .inheritInheritableThreadLocals(false)
                        .unstarted(work);
        thread.setContextClassLoader(loader);
        return thread;
    }

    @Override
    public Executor callbacks() {
        return workers;
    }

    @Override
    public Runnable after(Duration delay, Runnable action) {
        Future<?> task = timer.schedule(action, Millis.of(delay), TimeUnit.MILLISECONDS);
        return () -> task.cancel(false);
    }

    @Override
    public boolean dedicate(Runnable work) {
        connections.newThread(work).start();
        return true;
    }

    @Override
    public boolean sharesConnections() {
        return true;
    }

    @Override
    public long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        workers.shutdown();
    }
}
