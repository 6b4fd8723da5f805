package io.mpreg.engine.time;

import java.time.Duration;
import java.util.PriorityQueue;

/**
 * A clock and timers that a test advances by hand.
 *
 * <p><b>Threads.</b> Thread-safe. Tasks run on the thread that advances the time.
 */
public final class VirtualTime implements Clock, Timers {

    private final long startMillis;
    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private long nanos;
    private long order;

    public VirtualTime(long startMillis) {
        this.startMillis = startMillis;
    }

    /** Starts at the first millisecond of 2026. */
    public VirtualTime() {
        this(1_767_225_600_000L);
    }

    @Override
    public synchronized long nanos() {
        return nanos;
    }

    @Override
    public synchronized long millis() {
        return startMillis + nanos / 1_000_000;
    }

    @Override
    public synchronized Timer schedule(Duration delay, Runnable task) {
        Task entry = new Task(nanos + Math.max(0, delay.toNanos()), order++, task);
        tasks.add(entry);
        return () -> cancel(entry);
    }

    /** Advances the time and runs the due tasks in order. */
    public void advance(Duration time) {
        long until;
        synchronized (this) {
            until = nanos + time.toNanos();
        }
        while (runNext(until)) {
            // Each turn runs one task.
        }
    }

    /**
     * Runs the next task that is due by a time; if there is none, moves there and returns false.
     */
    public boolean runNext(long until) {
        Task next;
        synchronized (this) {
            next = tasks.peek();
            if (next == null || next.due > until) {
                nanos = Math.max(nanos, until);
                return false;
            }
            tasks.poll();
            nanos = Math.max(nanos, next.due);
        }
        next.action.run();
        return true;
    }

    /** Advances the time without running a task, as if all machines had been suspended. */
    public synchronized void skip(Duration time) {
        nanos += time.toNanos();
    }

    /** Returns the number of scheduled tasks. */
    public synchronized int pending() {
        return tasks.size();
    }

    private synchronized boolean cancel(Task task) {
        return tasks.remove(task);
    }

    private static final class Task implements Comparable<Task> {
        private final long due;
        private final long order;
        private final Runnable action;

        Task(long due, long order, Runnable action) {
            this.due = due;
            this.order = order;
            this.action = action;
        }

        @Override
        public int compareTo(Task other) {
            return due != other.due
                    ? Long.compare(due, other.due)
                    : Long.compare(order, other.order);
        }
    }
}
