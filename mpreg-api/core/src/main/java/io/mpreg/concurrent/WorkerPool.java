package io.mpreg.concurrent;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A pool of threads that grows while its tasks block. It runs the code of applications, and the
 * longer tasks of the node.
 *
 * <p>A few threads serve any number of tasks that compute. Other tasks block, and may wait for each
 * other. So while tasks wait, the pool adds a thread for each one that is blocked, up to its limit.
 * A thread beyond the usual number ends after a second without work, and any other after a minute.
 *
 * <p>Waking a thread costs more than most tasks. So one thread is woken at a time, and wakes the
 * next only if it leaves tasks behind. It is always the one that has rested least, which lets the
 * surplus ones end. A {@code ThreadPoolExecutor} wakes a thread for each task, and all in turn.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 *
 * <p><b>Failure.</b> A task that finds too many others waiting, or the pool closed, is refused by
 * {@link RejectedExecutionException} and counted.
 */
public final class WorkerPool implements Executor, AutoCloseable {

    private static final Logger LOG = System.getLogger(WorkerPool.class.getName());

    private static final long SURPLUS_KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long KEEP_ALIVE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long STOP_SECONDS = 5;

    private final int threads;
    private final int maxThreads;
    private final int maxWaiting;
    private final ThreadFactory factory;
    private final BiConsumer<Duration, Runnable> timer;
    private final LongAdder refused = new LongAdder();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();

    // Guarded by the lock. While tasks wait and threads are idle, some thread is waking.
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final Set<Worker> workers = new HashSet<>();
    private final ArrayDeque<Worker> idle = new ArrayDeque<>();
    private int starting;
    private int waking;
    private long started;
    private boolean watched;
    private boolean closed;
    private boolean interrupting;

    /** The number of checks so far; for the timer's thread. */
    private long checks;

    /**
     * Creates a pool without threads.
     *
     * @param threads the usual number of threads
     * @param timer runs short actions after a delay, one at a time
     */
    public WorkerPool(
            int threads,
            int maxThreads,
            int maxWaiting,
            ThreadFactory factory,
            BiConsumer<Duration, Runnable> timer) {
        this.threads = threads;
        this.maxThreads = maxThreads;
        this.maxWaiting = maxWaiting;
        this.factory = factory;
        this.timer = timer;
    }

    @Override
    public void execute(Runnable task) {
        Worker added;
        lock.lock();
        try {
            boolean full = shortage() >= maxWaiting;
            if (closed || (full && workers.size() >= maxThreads)) {
                refused.increment();
                throw new RejectedExecutionException(
                        closed ? "the pool is closed" : tasks.size() + " tasks wait for a thread");
            }
            tasks.add(task);
            added = shortage() > 0 && (full || workers.size() < threads) ? add() : null;
            serve();
        } finally {
            lock.unlock();
        }
        if (added != null) {
            startFor(task, added);
        }
    }

    /** Returns the current number of threads. */
    public int threads() {
        return locked(workers::size);
    }

    /** Returns the number of queued tasks. */
    public int waiting() {
        return locked(tasks::size);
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
        lock.lock();
        try {
            workers.forEach(worker -> worker.retired = true);
            while (!idle.isEmpty()) {
                wake();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Refuses new tasks. The accepted ones still run, and nobody waits for them. */
    public void shutdown() {
        lock.lock();
        try {
            closed = true;
            renew();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Refuses new tasks, interrupts the accepted ones and waits a limited time for them.
     *
     * <p>Waiting tasks still run, and begin interrupted. They may complete the futures of
     * applications, which outlive the node and would otherwise wait for ever.
     */
    @Override
    public void close() {
        lock.lock();
        try {
            interrupting = true;
            shutdown();
            workers.forEach(Worker::interrupt);
            long left = TimeUnit.SECONDS.toNanos(STOP_SECONDS);
            while ((!workers.isEmpty() || !tasks.isEmpty()) && left > 0) {
                left = ended.awaitNanos(left);
            }
            if (!workers.isEmpty()) {
                LOG.log(
                        Level.WARNING,
                        "{0} tasks did not end within {1} s of the stop",
                        workers.size(),
                        STOP_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    private <T> T locked(Supplier<T> value) {
        lock.lock();
        try {
            return value.get();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of waiting tasks for which no thread is free. */
    private int shortage() {
        return tasks.size() - starting - waking - idle.size();
    }

    /** Sees to it that the waiting tasks get a thread. */
    private void serve() {
        if (waking == 0 && !tasks.isEmpty() && !idle.isEmpty()) {
            wake();
        }
        if (!watched && shortage() > 0) {
            watched = true;
            checkLater(new CheckPace(started));
        }
    }

    private void wake() {
        Worker worker = idle.pop();
        worker.state = State.WAKING;
        waking++;
        worker.woken.signal();
    }

    /** Counts a new worker, which the caller must start outside the lock. */
    private Worker add() {
        Worker worker = new Worker();
        workers.add(worker);
        starting++;
        return worker;
    }

    /* If no thread can be created, the task is refused, unless another thread has taken it. */
    private void startFor(Runnable task, Worker worker) {
        try {
            worker.start();
        } catch (RuntimeException | Error e) {
            if (locked(() -> tasks.removeLastOccurrence(task))) {
                refused.increment();
                throw e;
            }
        }
    }

    private void checkLater(CheckPace pace) {
        lock.lock();
        try {
            timer.accept(pace.pause(), () -> check(pace));
        } catch (RejectedExecutionException timerHasStopped) {
            watched = false;
        } finally {
            lock.unlock();
        }
    }

    /** Grows the pool while tasks find no thread. */
    private void check(CheckPace pace) {
        List<ThreadActivity> busy;
        boolean contended;
        int wanted;
        lock.lock();
        try {
            watched = shortage() > 0;
            if (!watched) {
                return;
            }
            boolean full = workers.size() >= maxThreads;
            // Threads that queue for this pool's lock only seem to be blocked.
            contended = !full && lock.hasQueuedThreads();
            busy = full || contended ? List.of() : busy();
            wanted = pace.isStuck(started) ? 1 : threads - workers.size();
        } finally {
            lock.unlock();
        }
        try {
            ThreadActivity.Census census = ThreadActivity.count(busy, ++checks);
            if (grow(wanted + census.blocked())) {
                pace.changed();
            } else if (contended) {
                pace.inconclusive();
            } else {
                pace.unchanged(census.longestOpen());
            }
        } finally {
            checkLater(pace);
        }
    }

    /** Adds threads as far as tasks wait for them, and returns whether it has added any. */
    private boolean grow(int wanted) {
        int added = 0;
        for (; added < wanted; added++) {
            Worker worker = addIfNeeded();
            if (worker == null) {
                break;
            }
            worker.start();
        }
        return added > 0;
    }

    private List<ThreadActivity> busy() {
        return workers.stream()
                .filter(worker -> worker.state == State.BUSY)
                .map(worker -> worker.activity)
                .filter(Objects::nonNull)
                .toList();
    }

    private @Nullable Worker addIfNeeded() {
        lock.lock();
        try {
            return shortage() > 0 && workers.size() < maxThreads ? add() : null;
        } finally {
            lock.unlock();
        }
    }

    /** A thread is starting or waking until it looks for a task. */
    private enum State {
        STARTING,
        BUSY,
        IDLE,
        WAKING
    }

    private final class Worker implements Runnable {
        private final Condition woken = lock.newCondition();

        // Guarded by the lock.
        private @Nullable ThreadActivity activity;
        private State state = State.STARTING;
        private boolean retired;

        void start() {
            try {
                factory.newThread(this).start();
            } catch (RuntimeException | Error e) {
                leave();
                throw e;
            }
        }

        @Override
        public void run() {
            try {
                while (runNext()) {
                    // A method of its own, so that an idle thread does not hold its last task.
                }
            } finally {
                leave();
            }
        }

        private boolean runNext() {
            Runnable task = next();
            if (task != null) {
                task.run();
            }
            return task != null;
        }

        /** Waits for a task; returns null if the thread shall end. */
        private @Nullable Runnable next() {
            lock.lock();
            try {
                if (activity == null) {
                    activity = new ThreadActivity(Thread.currentThread());
                }
                becomeBusy();
                while (!retired && !closed && tasks.isEmpty()) {
                    rest();
                    becomeBusy();
                }
                if (closed ? tasks.isEmpty() : retired) {
                    leave();
                    return null;
                }
                Runnable task = tasks.remove();
                started++;
                serve();
                if (interrupting) {
                    interrupt();
                } else {
                    // An interrupt was meant for the task before.
                    Thread.interrupted();
                }
                return task;
            } finally {
                lock.unlock();
            }
        }

        private void rest() {
            state = State.IDLE;
            idle.push(this);
            long rested = 0;
            while (state == State.IDLE) {
                long left =
                        (workers.size() > threads ? SURPLUS_KEEP_ALIVE_NANOS : KEEP_ALIVE_NANOS)
                                - rested;
                if (left <= 0) {
                    idle.removeLastOccurrence(this);
                    retired = tasks.isEmpty();
                    return;
                }
                rested += left - await(left);
            }
        }

        @SuppressWarnings("WaitNotInLoop") // the caller has the loop
        private long await(long nanos) {
            try {
                return woken.awaitNanos(nanos);
            } catch (InterruptedException e) {
                return nanos;
            }
        }

        private void becomeBusy() {
            if (state == State.STARTING) {
                starting--;
            } else if (state == State.WAKING) {
                waking--;
            }
            state = State.BUSY;
        }

        private void leave() {
            lock.lock();
            try {
                becomeBusy();
                workers.remove(this);
                ended.signalAll();
                serve();
            } finally {
                lock.unlock();
            }
        }

        void interrupt() {
            if (activity != null) {
                activity.thread.interrupt();
            }
        }
    }
}
