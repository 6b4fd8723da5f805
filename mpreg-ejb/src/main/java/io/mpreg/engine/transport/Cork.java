package io.mpreg.engine.transport;

import io.mpreg.concurrent.Gatherer;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds back what a thread sends while it handles a frame, so that it leaves together: a frame of
 * many requests is answered by few frames, not by as many as it has requests.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; each has its own.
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
     * Takes a message for an outbox, which sends it now, or at the end of the action that this
     * thread runs.
     *
     * @return false if there is no room for it; nothing is taken then
     */
    public boolean offer(Outbox outbox, Outgoing message, boolean first) {
        List<Outbox> mine = held.current();
        if (mine == null) {
            return outbox.offer(message, first);
        }
        boolean taken = outbox.hold(message, first);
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

    /** Flushes now what this thread has held back. */
    public void release() {
        List<Outbox> mine = held.current();
        if (mine != null) {
            flushAll(mine);
            mine.clear();
        }
    }

    /** Whether this thread holds back what it sends. */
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
