package io.mpreg.api.cdi.node;

import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The consumers and persistent subscribers of startup code that wait for the node to join. The node
 * holds the early messages until they have attached, because a broadcast and a message without a
 * guarantee reach only those who are there.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class EarlyListeners {
    private static final System.Logger LOG = System.getLogger(EarlyListeners.class.getName());
    private static final Duration POLL = Duration.ofMillis(100);

    private final NodeTracker node;
    private final NodeJoin join;

    // Guarded by this. The node's memory for their declarations bounds the listeners.
    private final Deque<TrackedRegistration<?>> waiting = new ArrayDeque<>();
    private @Nullable Runnable release;
    private boolean closed;

    EarlyListeners(NodeTracker node, NodeJoin join) {
        this.node = node;
        this.join = join;
    }

    synchronized void add(TrackedRegistration<?> listener) {
        if (closed) {
            throw NodeTracker.stopping();
        }
        waiting.add(listener);
        if (release == null) {
            release = join.holdMessages();
            node.executeLater(POLL, this::attach);
        }
    }

    private void attach() {
        if (node.tryAttach().isEmpty() || join.isJoining()) {
            node.executeLater(POLL, this::attach);
            return;
        }
        boolean answers = true;
        for (TrackedRegistration<?> next = next(); next != null; next = next()) {
            try {
                if (answers) {
                    // During the hold, this creates the queues.
                    join.deliverMessages();
                    node.place(next);
                }
            } catch (RuntimeException e) {
                // Each further attempt could hold the messages of all applications for as long.
                answers =
                        !(e instanceof MpregUnavailableException
                                || e instanceof MpregTimeoutException);
                LOG.log(System.Logger.Level.DEBUG, "the next attempt reports its failure", e);
            }
            node.registerLater(List.of(next));
        }
        join.deliverMessages();
    }

    /** Takes the next listener, or ends the hold. */
    private synchronized @Nullable TrackedRegistration<?> next() {
        if (waiting.isEmpty() && release != null) {
            release.run();
            release = null;
        }
        return waiting.poll();
    }

    synchronized void close() {
        closed = true;
        for (TrackedRegistration<?> next = next(); next != null; next = next()) {
            next.close();
        }
    }
}
