package io.mpreg.engine.pubsub.backlog;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Gives the messages of a node one order: a message is kept in the backlog and put into all
 * mailboxes before the next one is. So every subscriber sees messages in the order of the backlog,
 * whoever published them, and "after that message" means the same for all of them.
 *
 * <p>What is foreign or slow, such as asking an executor for a thread, is put off until the message
 * is in all mailboxes.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Sequencer {

    private final ReentrantLock lock = new ReentrantLock();

    /** What is put off; guarded by the turn. */
    private List<Runnable> deferred = new ArrayList<>();

    /** Waits for the calling thread's turn; {@link #unlock} must follow. */
    public void lock() {
        lock.lock();
    }

    /** Ends the turn of the calling thread, and does what was put off. */
    public void unlock() {
        List<Runnable> mine = release();
        for (int i = 0; i < mine.size(); i++) {
            mine.get(i).run();
        }
    }

    /** Does something while no message is on its way to mailboxes. */
    public void exclusively(Runnable action) {
        lock();
        try {
            action.run();
        } finally {
            unlock();
        }
    }

    /* What was put off stays for the outermost turn of this thread. */
    private List<Runnable> release() {
        List<Runnable> mine = List.of();
        if (!deferred.isEmpty() && lock.getHoldCount() == 1) {
            mine = deferred;
            deferred = new ArrayList<>();
        }
        lock.unlock();
        return mine;
    }

    /** Whether the calling thread has its turn. */
    public boolean isHeld() {
        return lock.isHeldByCurrentThread();
    }

    /** Whether the turn of the calling thread is not within another turn of it. */
    public boolean isOutermost() {
        return lock.getHoldCount() == 1;
    }

    /** Does something at once, or after the turn that the calling thread has. */
    public void defer(Runnable action) {
        if (lock.isHeldByCurrentThread()) {
            deferred.add(action);
        } else {
            action.run();
        }
    }
}
