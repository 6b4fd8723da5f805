package io.mpreg.executor;

import io.mpreg.engine.time.Timers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The threads on which listeners, functions and the engine's own longer tasks run.
 *
 * <p>A few threads serve any number of short tasks best. Functions of applications may block,
 * though, and wait for each other: when tasks have waited for some milliseconds, the pool grows, up
 * to its limit, and shrinks again when its threads have nothing to do.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 *
 * <p><b>Failure.</b> A task that finds too many others waiting, or the pool closed, is refused by
 * {@link RejectedExecutionException} and counted.
 */
public final class WorkerPool implements Executor, AutoCloseable {

    private static final Logger LOG = System.getLogger(WorkerPool.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(2);

    /** The number of checks without a completed task after which all threads count as blocked. */
    private static final int STUCK_CHECKS = 10;

    /**
     * The idle time after which a thread above the core size ends; shorter than the idle check
     * interval.
     */
    private static final long KEEP_ALIVE_MILLIS = 5;

    private static final Duration IDLE_CHECK_INTERVAL = Duration.ofMillis(20);
    private static final long STOP_SECONDS = 5;

    private final WorkerSettings settings;
    private final Timers timers;
    private final ThreadPoolExecutor pool;
    private final AtomicBoolean watched = new AtomicBoolean();
    private final LongAdder refused = new LongAdder();

    /** The live threads, each with the generation in which it started. */
    private final Map<Thread, Integer> living = new ConcurrentHashMap<>();

    private final AtomicInteger generation = new AtomicInteger();

    /** True while threads of an earlier generation may be alive. */
    private volatile boolean renewing;

    public WorkerPool(WorkerSettings settings, ThreadFactory threads, Timers timers) {
        this.settings = settings;
        this.timers = timers;
        this.pool = new Pool(settings, work -> threads.newThread(() -> live(work)));
    }

    @Override
    public void execute(Runnable task) {
        try {
            pool.execute(task);
        } catch (RejectedExecutionException e) {
            refused.increment();
            throw e;
        }
        if (!pool.getQueue().isEmpty()) {
            watch();
        }
    }

    /** Returns the current number of threads. */
    public int threads() {
        return pool.getPoolSize();
    }

    /** Returns the number of queued tasks. */
    public int waiting() {
        return pool.getQueue().size();
    }

    /** Returns the number of tasks refused since the start. */
    public long refused() {
        return refused.sum();
    }

    /**
     * Replaces all threads, to discard the thread locals that applications left in them. Idle
     * threads end at once, busy threads after their task.
     */
    public void renew() {
        generation.incrementAndGet();
        renewing = true;
        // Threads beyond the core end when they have had nothing to do for a moment.
        pool.setCorePoolSize(0);
        timers.schedule(IDLE_CHECK_INTERVAL, this::renewed);
    }

    private void renewed() {
        if (pool.getCorePoolSize() == 0) {
            pool.setCorePoolSize(settings.threads());
        }
        int latest = generation.get();
        renewing = living.values().stream().anyMatch(born -> born < latest);
        if (renewing) {
            timers.schedule(IDLE_CHECK_INTERVAL.multipliedBy(50), this::renewed);
        }
    }

    /** Refuses new tasks, interrupts running tasks and waits a limited time for them. */
    @Override
    public void close() {
        pool.shutdownNow();
        try {
            if (!pool.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                LOG.log(
                        Level.WARNING,
                        "{0} listeners or functions did not end within {1} s of the stop",
                        pool.getActiveCount(),
                        STOP_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs a worker thread and tracks it while it is alive. */
    private void live(Runnable work) {
        Thread thread = Thread.currentThread();
        living.put(thread, generation.get());
        try {
            work.run();
        } catch (Renewal end) {
            // The pool has started a replacement.
            return;
        } finally {
            living.remove(thread);
        }
    }

    /** Ends a thread after its task; a busy {@link ThreadPoolExecutor} offers no other way. */
    private static final class Renewal extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Renewal() {
            super("the thread gives way to a new one", null, false, false);
        }
    }

    private final class Pool extends ThreadPoolExecutor {

        Pool(WorkerSettings settings, ThreadFactory threads) {
            super(
                    settings.threads(),
                    settings.maxThreads(),
                    KEEP_ALIVE_MILLIS,
                    TimeUnit.MILLISECONDS,
                    new ArrayBlockingQueue<>(settings.maxWaiting()),
                    threads);
        }

        @Override
        protected void afterExecute(Runnable task, @Nullable Throwable failure) {
            if (renewing
                    && failure == null
                    && living.getOrDefault(Thread.currentThread(), 0) < generation.get()) {
                throw new Renewal();
            }
        }
    }

    private void watch() {
        if (watched.compareAndSet(false, true)) {
            timers.schedule(CHECK_INTERVAL, new Watch(pool.getCompletedTaskCount(), 1));
        }
    }

    /*
     * More threads only help if the existing ones are blocked. Threads blocked in native calls look runnable; the count of completed tasks detects that case.
     */
    private boolean leavesProcessorsIdle() {
        int working = 0;
        int processors = Runtime.getRuntime().availableProcessors();
        for (Thread thread : living.keySet()) {
            if (thread.getState() == Thread.State.RUNNABLE && ++working >= processors) {
                return false;
            }
        }
        return true;
    }

    /** A periodic check that grows the pool while tasks are queued, and shrinks it afterwards. */
    private final class Watch implements Runnable {

        private final long completed;
        private final int looks;

        Watch(long completed, int looks) {
            this.completed = completed;
            this.looks = looks;
        }

        @Override
        public void run() {
            int waiting = pool.getQueue().size();
            if (waiting > 0) {
                long done = pool.getCompletedTaskCount();
                boolean stuck = done == completed && looks >= STUCK_CHECKS;
                if (stuck || leavesProcessorsIdle()) {
                    grow(Math.min(waiting, settings.threads()));
                }
                again(CHECK_INTERVAL, done == completed && !stuck ? looks + 1 : 1, done);
            } else if (pool.getCorePoolSize() > settings.threads()
                    && pool.getActiveCount() >= settings.threads()) {
                again(IDLE_CHECK_INTERVAL, 1, pool.getCompletedTaskCount());
            } else {
                pool.setCorePoolSize(settings.threads());
                watched.set(false);
                if (!pool.getQueue().isEmpty()) {
                    watch();
                }
            }
        }

        private void again(Duration pause, int look, long done) {
            timers.schedule(pause, new Watch(done, look));
        }

        private void grow(int more) {
            int size = Math.min(settings.maxThreads(), pool.getPoolSize() + more);
            if (size > pool.getCorePoolSize()) {
                pool.setCorePoolSize(size);
            }
        }
    }
}
