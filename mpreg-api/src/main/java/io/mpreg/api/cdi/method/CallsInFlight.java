package io.mpreg.api.cdi.method;

import io.mpreg.wire.Millis;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Counts the calls of annotated methods in flight, and refuses new ones once the application stops.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CallsInFlight {

    private final AtomicInteger calls = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition idle = lock.newCondition();
    private volatile boolean stopping;

    /** Counts a new call; returns false if the application is stopping. */
    boolean enter() {
        calls.incrementAndGet();
        if (stopping) {
            leave();
            return false;
        }
        return true;
    }

    /** Counts the end of a call. */
    void leave() {
        if (calls.decrementAndGet() == 0 && stopping) {
            lock.lock();
            try {
                idle.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    /** Refuses all further calls. */
    void stop() {
        stopping = true;
    }

    /** Waits for the calls in flight, and returns the number still running. */
    int await(Duration limit) {
        long left = Millis.bounded(limit).toNanos();
        lock.lock();
        try {
            while (calls.get() > 0 && left > 0) {
                left = idle.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
        return calls.get();
    }
}
