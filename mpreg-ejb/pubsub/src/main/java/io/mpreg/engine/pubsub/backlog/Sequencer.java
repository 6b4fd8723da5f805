package io.mpreg.engine.pubsub.backlog;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The lock that gives a node's publications one order: a message enters the backlog and all buffers
 * before the next one does. Every subscriber therefore sees the backlog's order, and "after that
 * message" means the same for all of them.
 *
 * <p>Slow work and foreign code, such as calls to an executor, are deferred until the lock is
 * released.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Sequencer {

    private final ReentrantLock lock = new ReentrantLock();

    /** Guarded by the lock. */
    private List<Runnable> deferred = new ArrayList<>();

    /** Acquires the reentrant lock; {@link #unlock} must follow. */
    public void lock() {
        lock.lock();
    }

    /** Releases the lock. The outermost release then runs the deferred actions. */
    public void unlock() {
        runFrom(0, release());
    }

    /* Each action may be the only one to start its subscriber or line, so a failure skips none. */
    private static void runFrom(int first, List<Runnable> actions) {
        int next = first;
        try {
            while (next < actions.size()) {
                actions.get(next++).run();
            }
        } finally {
            if (next < actions.size()) {
                runFrom(next, actions);
            }
        }
    }

    /** Runs an action under the lock. */
    public void exclusively(Runnable action) {
        lock();
        try {
            action.run();
        } finally {
            unlock();
        }
    }

    /* A nested release leaves the deferred actions for the outermost one. */
    private List<Runnable> release() {
        List<Runnable> mine = List.of();
        if (!deferred.isEmpty() && lock.getHoldCount() == 1) {
            mine = deferred;
            deferred = new ArrayList<>();
        }
        lock.unlock();
        return mine;
    }

    /** Returns whether any thread holds the lock at this moment. */
    public boolean isTaken() {
        return lock.isLocked();
    }

    /** Returns whether the calling thread holds the lock. */
    public boolean isHeld() {
        return lock.isHeldByCurrentThread();
    }

    /** Returns whether the calling thread holds the lock exactly once. */
    public boolean isOutermost() {
        return lock.getHoldCount() == 1;
    }

    /** Runs an action when the calling thread releases the lock, or now if it does not hold it. */
    public void defer(Runnable action) {
        if (lock.isHeldByCurrentThread()) {
            deferred.add(action);
        } else {
            action.run();
        }
    }
}
