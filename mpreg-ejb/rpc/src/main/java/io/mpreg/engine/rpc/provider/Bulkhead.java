package io.mpreg.engine.rpc.provider;

import io.mpreg.api.Priority;
import org.jspecify.annotations.Nullable;

/**
 * A limit on the numbers of running and waiting tasks.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <T> the tasks, compared by identity
 */
final class Bulkhead<T> {

    /** The decision about a new task. */
    enum Admission {
        RUN,
        WAIT,
        REFUSED
    }

    private final int concurrency;
    private final int maxWaiting;
    private final PriorityFifo<T> waiting = new PriorityFifo<>();
    private int running;
    private long departures;

    Bulkhead(int concurrency, int maxWaiting) {
        this.concurrency = concurrency;
        this.maxWaiting = maxWaiting;
    }

    /**
     * Admits or refuses a task.
     *
     * @param priority its rank among the waiting tasks
     */
    synchronized Admission enter(T task, Priority priority) {
        if (running < concurrency) {
            running++;
            return Admission.RUN;
        }
        if (waiting.size() < maxWaiting) {
            waiting.add(task, priority);
            return Admission.WAIT;
        }

        return Admission.REFUSED;
    }

    /**
     * Frees a slot. Returns the most urgent waiting task, if any, which takes the slot and must now
     * be run.
     */
    synchronized @Nullable T leave() {
        departures++;
        T next = waiting.poll();
        if (next == null) {
            running--;
        }
        return next;
    }

    /** Removes a waiting task; returns false if it is not waiting. */
    synchronized boolean withdraw(T task) {
        return waiting.remove(task);
    }

    /** Removes the most urgent waiting task without giving it a slot. */
    synchronized @Nullable T evict() {
        return waiting.poll();
    }

    /** Returns the number of tasks that have freed a slot. */
    synchronized long departures() {
        return departures;
    }

    synchronized int outstanding() {
        return running + waiting.size();
    }

    int concurrency() {
        return concurrency;
    }

    int maxWaiting() {
        return maxWaiting;
    }
}
