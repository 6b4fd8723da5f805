package io.mpreg.engine.journal.maintenance;

import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.log.JournalWriter;
import io.mpreg.engine.journal.spi.AppendListener;

/**
 * Waits for the outcome of an append, and does the writing if no other thread does. It never queues
 * for the write lock, which a busy journal may grant long after the record is durable.
 */
final class AppendWaiter implements AppendListener {

    private static final long POLL_MS = 1;

    // Guarded by this.
    private boolean durable;
    private boolean failed;

    @Override
    public synchronized void onDurable(long position) {
        durable = true;
        notifyAll();
    }

    @Override
    public synchronized void onFailure(MpregStorageException failure) {
        failed = true;
        notifyAll();
    }

    /** Waits uninterruptibly and returns whether the record is on stable storage. */
    boolean await(JournalWriter writer) {
        boolean interrupted = false;
        while (!isSettled()) {
            if (!writer.round(false)) {
                interrupted |= !pause();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return isDurable();
    }

    /*
     * Waits only briefly, because the writing thread may not have taken this record.
     */
    @SuppressWarnings("WaitNotInLoop") // The caller loops.
    private synchronized boolean pause() {
        try {
            if (!durable && !failed) {
                wait(POLL_MS);
            }
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    private synchronized boolean isSettled() {
        return durable || failed;
    }

    private synchronized boolean isDurable() {
        return durable;
    }
}
