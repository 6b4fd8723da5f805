package io.mpreg.concurrent;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks one at a time, in order, on the threads of an executor. It occupies at most one
 * thread, and gives it back after a turn: a fixed number of tasks.
 *
 * <p><b>Failure.</b> When the executor refuses a thread, all waiting tasks go to {@link
 * Handler#refused}. A task's exception is logged, and the next task runs.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. A task sees the writes of earlier
 * tasks.
 *
 * @param <T> the tasks
 */
public final class SerialExecutor<T extends Runnable> {

    private static final Logger LOG = System.getLogger(SerialExecutor.class.getName());

    /** Finished tasks are counted in batches of this size, because the counter is contended. */
    private static final int COUNTED_TOGETHER = 64;

    private final Executor executor;
    private final int tasksPerTurn;
    private final int capacity;
    private final Handler<? super T> handler;
    private final ConcurrentLinkedQueue<T> tasks = new ConcurrentLinkedQueue<>();

    /**
     * Waiting and running tasks. The thread that raises it from 0 starts the work. A task is added
     * before it is counted, so the value may be negative for a moment.
     */
    private final AtomicInteger size = new AtomicInteger();

    private volatile boolean closed;

    /**
     * The events of a serial executor, one at a time.
     *
     * @param <T> the tasks
     */
    public interface Handler<T extends Runnable> {

        /** Runs a task. */
        default void run(T task) {
            task.run();
        }

        /**
         * Handles a task for which the executor has no thread. By default runs it on the calling
         * thread.
         */
        default void refused(T task, Throwable cause) {
            run(task);
        }

        /** Called after the last of the tasks that wait, and before the thread is given back. */
        default void paused() {}

        /**
         * Returns whether a thread that has finished its turn runs the next turn too if the
         * executor refuses it. Otherwise the waiting tasks go to {@link #refused}.
         */
        default boolean keepsThreadWhenRefused() {
            return false;
        }
    }

    /**
     * Creates a serial executor.
     *
     * @param tasksPerTurn the number of tasks after which the thread is given back
     * @param capacity the limit of waiting tasks; recently finished tasks may still count
     */
    public SerialExecutor(
            Executor executor, int tasksPerTurn, int capacity, Handler<? super T> handler) {
        this.executor = executor;
        this.tasksPerTurn = tasksPerTurn;
        this.capacity = capacity;
        this.handler = handler;
    }

    /**
     * Runs a task on the executor, after all earlier tasks.
     *
     * @return false if this executor is full or closed; the task does not run then
     */
    public boolean offer(T task) {
        if (closed || size.get() >= capacity) {
            return false;
        }
        if (isFirst(task)) {
            submit(new Work(), false);
        }
        return true;
    }

    /**
     * Runs a task on the calling thread if this executor is idle, otherwise like {@link #offer}.
     * The calling thread also runs tasks added meanwhile, up to the end of its turn.
     *
     * @return false if this executor is full or closed; the task does not run then
     */
    public boolean offerHere(T task) {
        if (closed || size.get() >= capacity) {
            return false;
        }
        if (isFirst(task)) {
            new Work().run();
        }
        return true;
    }

    private boolean isFirst(T task) {
        tasks.add(task);
        return size.getAndIncrement() == 0;
    }

    /** Returns whether no task runs or waits. */
    public boolean isIdle() {
        return size.get() <= 0;
    }

    /** Drops the waiting tasks and refuses new ones. A running task continues. */
    public void close() {
        closed = true;
    }

    private boolean submit(Runnable work, boolean runHereIfRefused) {
        try {
            executor.execute(work);
            return true;
        } catch (RuntimeException | OutOfMemoryError e) {
            // Servers refuse with different exceptions; the error means that no thread can be
            // created.
            if (runHereIfRefused) {
                work.run();
                return true;
            }
            while (runSome(tasksPerTurn, e)) {
                // Refuse every waiting task.
            }
            return false;
        }
    }

    /* Returns whether tasks are left. */
    private boolean runSome(int limit, @Nullable Throwable refusal) {
        for (int left = limit; left > 0; ) {
            int together = Math.min(left, COUNTED_TOGETHER);
            int done = 0;
            T task;
            while (done < together && (task = tasks.poll()) != null) {
                run(task, refusal);
                done++;
            }
            left -= done;
            if (left == 0 || size.get() <= done) {
                pause();
            }
            if (size.addAndGet(-done) <= 0) {
                return false;
            }
        }
        return true;
    }

    private void run(T task, @Nullable Throwable refusal) {
        if (closed) {
            return;
        }
        try {
            if (refusal == null) {
                handler.run(task);
            } else {
                handler.refused(task, refusal);
            }
        } catch (Throwable e) {
            LOG.log(Level.ERROR, "MPREG-1500: a task failed", e);
        }
    }

    private void pause() {
        try {
            handler.paused();
        } catch (Throwable e) {
            LOG.log(Level.ERROR, "MPREG-1500: the end of a turn failed", e);
        }
    }

    /** Runs the tasks, one turn at a time. */
    private final class Work implements CooperativeTask {

        @Override
        public boolean step() {
            return runSome(tasksPerTurn, null);
        }

        @Override
        public boolean resume(Runnable rest) {
            return submit(rest, handler.keepsThreadWhenRefused());
        }
    }
}
