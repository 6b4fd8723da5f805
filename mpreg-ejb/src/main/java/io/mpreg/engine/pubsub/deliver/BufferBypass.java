package io.mpreg.engine.pubsub.deliver;

import io.mpreg.engine.route.UnifiedMessage;
import org.jspecify.annotations.Nullable;

/**
 * The way past the mailbox of a subscription. While nothing waits there, what a publisher's turn
 * brings goes straight to a listener that takes messages on the publisher's thread: it comes when
 * the turn is over, as it would from the mailbox.
 *
 * <p><b>Threads.</b> Begun under the lock of the subscription. The publisher alone finds itself
 * here, and ends it.
 */
final class BufferBypass {

    private final DeliveryLoop courier;
    private @Nullable Thread publisher;
    private long left;
    private @Nullable ListenerAdapter to;

    BufferBypass(DeliveryLoop courier) {
        this.courier = courier;
    }

    /**
     * Begins with a message of the calling thread.
     *
     * @param most how many messages may go this way
     */
    void begin(UnifiedMessage first, ListenerAdapter listener, long most) {
        publisher = Thread.currentThread();
        to = listener;
        courier.pass(first);
        left = most - 1;
    }

    /** Whether it is for the messages of the calling thread. */
    boolean isMine() {
        return publisher == Thread.currentThread();
    }

    /** Takes another message; once one has no room, those behind it have to wait as well. */
    boolean pass(UnifiedMessage message) {
        if (left > 0 && courier.pass(message)) {
            left--;
            return true;
        }
        left = 0;
        return false;
    }

    /** Ends it; returns where the messages go. */
    @Nullable ListenerAdapter end() {
        ListenerAdapter listener = to;
        publisher = null;
        to = null;
        return listener;
    }
}
