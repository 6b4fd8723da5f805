package io.mpreg.engine.session.queue;

import io.mpreg.engine.transport.Outgoing;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * How many bytes of one consumer may wait for the connection at a time; what is beyond waits here.
 *
 * <p><b>Threads.</b> Guarded by its owner's lock, but for {@link #left}.
 */
final class DeliveryWindow<T extends Outgoing> {

    private final long maxBytes;
    private final ArrayDeque<T> queued = new ArrayDeque<>(0);
    private final AtomicLong gone = new AtomicLong();
    private long sent;
    private volatile boolean full;

    DeliveryWindow(long most) {
        this.maxBytes = most;
    }

    /** Whether a message goes now; else it waits. */
    boolean admits(T message) {
        if (!full && hasRoom(message)) {
            sent += message.size();
            return true;
        }
        queued.addLast(message);
        // Seen by those that leave from now on; the others are seen by who looks for the next.
        full = true;
        return false;
    }

    /** The next one that goes now; null if there is none, or no room for it. */
    @Nullable T next() {
        T next = queued.peekFirst();
        if (next == null) {
            full = false;
            return null;
        }
        if (!hasRoom(next)) {
            return null;
        }
        sent += next.size();
        return queued.pollFirst();
    }

    private boolean hasRoom(T message) {
        long waiting = sent - gone.get();
        return waiting <= 0 || waiting + message.size() <= maxBytes;
    }

    /** So many bytes have left; returns whether something may wait for that. */
    boolean left(int bytes) {
        gone.addAndGet(bytes);
        return full;
    }
}
