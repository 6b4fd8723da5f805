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

    /** The outboxes to which a thread has sent. */
    private final Gatherer<List<Outbox>> held =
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
        List<Outbox> mine = held.current();
        if (mine == null) {
            return outbox.offer(message, urgent);
        }
        boolean taken = outbox.hold(message, urgent);
        remember(mine, outbox);
        return taken;
    }

    /** Flushes an outbox now, or at the end of the action that this thread runs. */
    public void flush(Outbox outbox) {
        List<Outbox> mine = held.current();
        if (mine == null) {
            outbox.flush();
        } else {
            remember(mine, outbox);
        }
    }

    /** Flushes this thread's held output now. */
    public void release() {
        List<Outbox> mine = held.current();
        if (mine != null) {
            flushAll(mine);
            mine.clear();
        }
    }

    /** Returns whether this thread's output is being held back. */
    public boolean isActive() {
        return held.current() != null;
    }

    private static void flushAll(List<Outbox> outboxes) {
        for (int i = 0; i < outboxes.size(); i++) {
            outboxes.get(i).flush();
        }
    }

    private static void remember(List<Outbox> held, Outbox outbox) {
        for (int i = held.size() - 1; i >= 0; i--) {
            if (held.get(i) == outbox) {
                return;
            }
        }
        held.add(outbox);
    }
}
