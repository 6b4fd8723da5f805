package io.mpreg.concurrent;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks one after the other, in the order in which they came, on the threads of an executor.
 * It occupies one thread at most, and gives it back after a number of tasks.
 *
 * <p><b>Failure.</b> When the executor refuses a thread, all tasks that wait go to {@link
 * Handler#refused}: none stays behind. What a task throws is logged, and the next one runs.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; a task sees what earlier ones wrote.
 *
 * @param <T> the tasks
 */
public final class SerialExecutor<T extends Runnable> {

    private static final Logger LOG = System.getLogger(SerialExecutor.class.getName());

    /** Tasks whose end is counted in one step, since all callers write to the counter. */
    private static final int COUNTED_TOGETHER = 64;

    private final Executor executor;
    private final int tasksPerTurn;
    private final int capacity;
    private final Handler<? super T> handler;
    private final ConcurrentLinkedQueue<T> tasks = new ConcurrentLinkedQueue<>();

    /**
     * Tasks that wait or run; whoever raises it from 0 starts the work. A task is added before it
     * is counted, so this may be below 0 for a moment.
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
         * Takes a task for which the executor has no thread, on the thread that found that out. By
         * default runs it there.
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
     * @param tasksPerTurn tasks after which other users of the executor get the thread
     * @param capacity tasks that may wait; those that were run lately may still count
     */
    public SerialExecutor(
            Executor executor, int tasksPerTurn, int capacity, Handler<? super T> handler) {
        this.executor = executor;
        this.tasksPerTurn = tasksPerTurn;
        this.capacity = capacity;
        this.handler = handler;
    }

    /**
     * Runs a task on the executor, after those that came earlier.
     *
     * @return false if there is no room for it, or this is closed; it will not run then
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
     * Runs a task on the calling thread if nothing else runs or waits, otherwise like {@link
     * #offer}. The calling thread also runs what comes meanwhile, up to the end of its turn.
     *
     * @return false if there is no room for it, or this is closed; it will not run then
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

    /** Whether no task runs or waits. */
    public boolean isIdle() {
        return size.get() <= 0;
    }

    /** Drops the tasks that wait, and takes no more. A task that runs goes on. */
    public void close() {
        closed = true;
    }

    private boolean submit(Runnable work, boolean runHereIfRefused) {
        try {
            executor.execute(work);
            return true;
        } catch (RuntimeException | OutOfMemoryError e) {
            // Servers refuse in different ways; the error says that there can be no more threads.
            if (runHereIfRefused) {
                work.run();
                return true;
            }
            while (runSome(tasksPerTurn, e)) {
                // All of them go now.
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
