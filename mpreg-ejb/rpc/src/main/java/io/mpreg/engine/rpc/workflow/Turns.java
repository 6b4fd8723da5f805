package io.mpreg.engine.rpc.workflow;

import java.util.ArrayDeque;

/**
 * A number of turns that are given in the order of asking. Its line is bounded by the requests,
 * each of which asks once at a time.
 *
 * <p><b>Threads.</b> Thread-safe. A task runs on the thread that frees its turn, and must only hand
 * work to an executor.
 */
final class Turns {

    private final ArrayDeque<Runnable> line = new ArrayDeque<>();
    private final ArrayDeque<Runnable> urgent = new ArrayDeque<>();
    private int free;

    Turns(int count) {
        this.free = count;
    }

    /** Takes a turn if one is free. */
    synchronized boolean tryTake() {
        if (free == 0) {
            return false;
        }
        free--;
        return true;
    }

    /** Runs a task once it has a turn, which it must give back. */
    void take(Runnable task) {
        take(task, false);
    }

    /** Does the same, and for an urgent task before all others. */
    void take(Runnable task, boolean isUrgent) {
        synchronized (this) {
            if (!tryTake()) {
                (isUrgent ? urgent : line).add(task);
                return;
            }
        }
        task.run();
    }

    void giveBack() {
        Runnable next;
        synchronized (this) {
            next = urgent.isEmpty() ? line.poll() : urgent.poll();
            if (next == null) {
                free++;
                return;
            }
        }
        next.run();
    }

    /** Drops the tasks that wait. */
    synchronized void clear() {
        line.clear();
        urgent.clear();
    }
}
