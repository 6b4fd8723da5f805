package io.mpreg.engine.time;

import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One thread that lives as long as its owner and waits for work by parking.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads, but {@link #await} is for the worker's
 * own thread.
 */
public final class Worker {

    private final Thread thread;
    private volatile boolean waiting;

    private Worker(ThreadFactory threads, Runnable work) {
        thread = threads.newThread(work);
    }

    /** Creates a worker that is not started yet. */
    public static Worker of(ThreadFactory threads, Runnable work) {
        return new Worker(threads, work);
    }

    public void start() {
        thread.start();
    }

    public Thread thread() {
        return thread;
    }

    /** Wakes the worker if it is parked. The call is cheap while the worker is busy. */
    public void wake() {
        if (waiting) {
            waiting = false;
            LockSupport.unpark(thread);
        }
    }

    /**
     * Waits on the worker's thread until a wake-up or the timeout. It may return spuriously, so the
     * caller must check again. Work published before {@link #wake} is either seen by {@code idle}
     * or ends the wait.
     *
     * @param idle checks that there is still no work
     * @param spin the time to spin before parking
     * @param timeout the maximum time to park
     */
    public void await(Idle idle, Duration spin, Duration timeout) {
        long end = System.nanoTime() + spin.toNanos();
        while (idle.idle()) {
            if (System.nanoTime() - end >= 0) {
                waiting = true;
                if (idle.idle()) {
                    LockSupport.parkNanos(this, timeout.toNanos());
                }
                waiting = false;
                // Clear the interrupt, or every later park would return at once.
                Thread.interrupted();
                return;
            }
            Thread.onSpinWait();
        }
    }

    /** Waits uninterruptibly for the thread to end; returns false on timeout. */
    public boolean join(Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        long left = timeout.toNanos();
        boolean interrupted = false;
        while (thread.isAlive() && left > 0) {
            try {
                TimeUnit.NANOSECONDS.timedJoin(thread, left);
            } catch (InterruptedException e) {
                interrupted = true;
            }
            left = end - System.nanoTime();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }

    /** A check for the absence of work, without side effects. */
    @FunctionalInterface
    public interface Idle {
        boolean idle();
    }
}
