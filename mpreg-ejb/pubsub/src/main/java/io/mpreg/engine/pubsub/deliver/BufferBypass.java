package io.mpreg.engine.pubsub.deliver;

import io.mpreg.engine.pubsub.backlog.Sequencer;
import io.mpreg.engine.pubsub.buffer.DeliveryBatch;
import io.mpreg.engine.pubsub.buffer.PendingMessages;
import io.mpreg.engine.route.UnifiedMessage;
import org.jspecify.annotations.Nullable;

/**
 * The short cut that takes messages from a publisher to a listener without the buffer and, after
 * the first message, without the subscriber's lock.
 *
 * <ol>
 *   <li>The bypass opens only if it {@link #applies}.
 *   <li>It takes the publisher's further messages until the credit or the batch is used up. All
 *       later messages go to the buffer, which preserves their order.
 *   <li>It closes when the publisher releases the sequencer lock. The publisher's thread then
 *       delivers the batch, ahead of any buffered message.
 * </ol>
 *
 * <p><b>Threads.</b> Opened and closed under the subscriber's lock, and confined to the publisher's
 * thread in between. Other threads only call {@link #isMine}.
 */
final class BufferBypass {

    private final DeliveryBatch batch;
    private @Nullable Thread publisher;
    private @Nullable ListenerAdapter listener;
    private long credit;

    BufferBypass(DeliveryBatch batch) {
        this.batch = batch;
    }

    /**
     * Returns whether a message may skip the buffer: nothing is ahead of it, it need not be
     * coalesced, and the listener accepts it on the publisher's thread.
     *
     * @param idle whether the subscription is open and its delivery loop is not running
     */
    static boolean applies(
            boolean idle,
            long credit,
            PendingMessages pending,
            Sequencer sequencer,
            ListenerAdapter listener) {
        return idle
                && credit > 0
                && pending.isEmpty()
                && !pending.coalesces()
                && sequencer.isHeld()
                && listener.isPrompt();
    }

    /** Opens the bypass for the calling thread, for at most {@code allowed} messages. */
    void open(UnifiedMessage first, ListenerAdapter to, long allowed) {
        publisher = Thread.currentThread();
        listener = to;
        credit = allowed;
        add(first);
    }

    /** Returns whether the calling thread has opened the bypass. */
    boolean isMine() {
        return publisher == Thread.currentThread();
    }

    /** Adds a message; once this returns false, it does so until the bypass opens again. */
    boolean add(UnifiedMessage message) {
        if (credit > 0 && batch.add(message)) {
            credit--;
            return true;
        }
        credit = 0;
        return false;
    }

    /** Closes the bypass and returns the listener that its messages are for. */
    @Nullable ListenerAdapter close() {
        ListenerAdapter to = listener;
        publisher = null;
        listener = null;
        return to;
    }
}
