package io.mpreg.engine.transport;

import io.mpreg.concurrent.Gatherer;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds back a thread's output while it handles a frame, so that many requests are answered in few
 * frames.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; the state is per thread.
 */
public final class Cork {

    /** The flushes of the outboxes and links to which a thread has sent. */
    private final Gatherer<List<Runnable>> held =
            new Gatherer<>(() -> new ArrayList<>(4), Cork::flushAll);

    /**
     * Runs an action and flushes everything it sent once it returns. Nested calls flush with the
     * outermost one.
     */
    public void during(Runnable action) {
        held.during(action);
    }

    /**
     * Sends a message now, or at the end of this thread's action.
     *
     * @return false if the outbox has no room for the message
     */
    public boolean offer(Outbox outbox, Outgoing message, boolean urgent) {
        List<Runnable> mine = held.current();
        if (mine == null) {
            return outbox.offer(message, urgent);
        }
        boolean taken = outbox.hold(message, urgent);
        remember(mine, outbox.flusher);
        return taken;
    }

    /** Flushes an outbox now, or at the end of the action that this thread runs. */
    public void flush(Outbox outbox) {
        flush(outbox.flusher);
    }

    /** Runs a flush now, or once at the end of the action that this thread runs. */
    public void flush(Runnable flusher) {
        List<Runnable> mine = held.current();
        if (mine == null) {
            flusher.run();
        } else {
            remember(mine, flusher);
        }
    }

    /** Flushes this thread's held output now. */
    public void release() {
        List<Runnable> mine = held.current();
        if (mine != null) {
            flushAll(mine);
            mine.clear();
        }
    }

    /** Returns whether this thread's output is being held back. */
    public boolean isActive() {
        return held.current() != null;
    }

    private static void flushAll(List<Runnable> flushers) {
        for (int i = 0; i < flushers.size(); i++) {
            flushers.get(i).run();
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same instance
    private static void remember(List<Runnable> held, Runnable flusher) {
        for (int i = held.size() - 1; i >= 0; i--) {
            if (held.get(i) == flusher) {
                return;
            }
        }
        held.add(flusher);
    }
}
