package io.mpreg.engine.session.queue;

import io.mpreg.engine.transport.Outgoing;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Limits the bytes that one consumer has in the outbox, and queues the excess.
 *
 * <p><b>Threads.</b> Guarded by the owner's lock, except for {@link #left}.
 */
final class DeliveryWindow<T extends Outgoing> {

    private final long maxBytes;
    private final ArrayDeque<T> queued = new ArrayDeque<>(0);
    private final AtomicLong gone = new AtomicLong();
    private long sent;
    private volatile boolean full;

    DeliveryWindow(long limit) {
        this.maxBytes = limit;
    }

    /** Returns whether the message may be sent now; otherwise queues it. */
    boolean admits(T message) {
        if (!full && hasRoom(message)) {
            sent += message.size();
            return true;
        }
        queued.addLast(message);
        // Later calls of left() see the flag; the caller's next() accounts for earlier ones.
        full = true;
        return false;
    }

    /** Returns the next queued message if it fits, otherwise null. */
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

    /** Records bytes that left the outbox, and returns whether messages may be queued. */
    boolean left(int bytes) {
        gone.addAndGet(bytes);
        return full;
    }
}
