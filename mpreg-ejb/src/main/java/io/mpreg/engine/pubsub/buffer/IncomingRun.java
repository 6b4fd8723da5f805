package io.mpreg.engine.pubsub.buffer;

import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * The newest messages of a busy subscriber. Publishers append without the subscriber's lock, and
 * the delivering thread takes the run as a whole, so the two threads write common memory once for
 * each run instead of once for each message.
 *
 * <p>A run is never empty. Its subscriber therefore always knows that messages are pending, and
 * appending need not wake it.
 *
 * <p><b>Threads.</b> Appending needs the sequencer lock, and closing the subscriber's lock.
 */
final class IncomingRun {

    /** Maximum size of a run, which is not booked on the memory budget. */
    private static final long MAX_BYTES = 128 << 10;

    private static final int CLOSED = -1;
    private static final AtomicIntegerFieldUpdater<IncomingRun> COUNT =
            AtomicIntegerFieldUpdater.newUpdater(IncomingRun.class, "count");

    private final UnifiedMessage[] messages;
    private long bytesLeft;
    private boolean timed;
    private volatile int count;

    private IncomingRun(int capacity, long bytes) {
        this.messages = new UnifiedMessage[capacity];
        this.bytesLeft = bytes;
    }

    /**
     * Opens a run within the free room of a buffer; returns null if its first message does not fit.
     */
    static @Nullable IncomingRun open(UnifiedMessage first, int freeMessages, long freeBytes) {
        if (freeMessages < 1) {
            return null;
        }
        IncomingRun run =
                new IncomingRun(
                        Math.min(freeMessages, DeliveryBatch.MAX_MESSAGES),
                        Math.min(freeBytes, MAX_BYTES));
        return run.add(first) ? run : null;
    }

    /** Appends a message; returns false if the run is full or closed. */
    boolean add(UnifiedMessage message) {
        int at = count;
        bytesLeft -= MessageWeight.of(message);
        if (at == CLOSED || at == messages.length || bytesLeft < 0) {
            return false;
        }
        messages[at] = message;
        timed |= message.deadline() != UnifiedMessage.NO_DEADLINE;
        return COUNT.compareAndSet(this, at, at + 1);
    }

    /** Returns the number of messages of an open run. */
    int size() {
        return count;
    }

    /** Closes the run and moves its messages to an empty batch. */
    void moveTo(DeliveryBatch batch) {
        int size = COUNT.getAndSet(this, CLOSED);
        batch.fill(messages, size, timed);
    }

    /** Closes the run and moves its messages to the end of a buffer. */
    void moveTo(SubscriberBuffer buffer) {
        int size = COUNT.getAndSet(this, CLOSED);
        for (int i = 0; i < size; i++) {
            buffer.add(messages[i]);
        }
    }
}
