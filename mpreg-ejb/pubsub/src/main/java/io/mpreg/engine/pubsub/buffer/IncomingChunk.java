package io.mpreg.engine.pubsub.buffer;

import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * The newest messages of a busy subscriber. Publishers append without the subscriber's lock, and
 * the delivering thread takes the chunk as a whole, so the two threads write common memory once for
 * each chunk instead of once for each message.
 *
 * <p>A chunk is never empty. Its subscriber therefore always knows that messages are pending, and
 * appending need not wake it.
 *
 * <p><b>Threads.</b> Appending needs the sequencer lock, and closing the subscriber's lock.
 */
final class IncomingChunk {

    /** Maximum size of a chunk, which is not booked on the memory budget. */
    private static final long MAX_BYTES = 128 << 10;

    private static final int CLOSED = -1;
    private static final AtomicIntegerFieldUpdater<IncomingChunk> COUNT =
            AtomicIntegerFieldUpdater.newUpdater(IncomingChunk.class, "count");

    private final UnifiedMessage[] messages;
    private long bytesLeft;
    private boolean timed;
    private volatile int count;

    private IncomingChunk(int capacity, long bytes) {
        this.messages = new UnifiedMessage[capacity];
        this.bytesLeft = bytes;
    }

    /**
     * Opens a chunk within the free room of a buffer; returns null if its first message does not
     * fit.
     */
    static @Nullable IncomingChunk open(UnifiedMessage first, int freeMessages, long freeBytes) {
        if (freeMessages < 1) {
            return null;
        }
        IncomingChunk chunk =
                new IncomingChunk(
                        Math.min(freeMessages, DeliveryBatch.MAX_MESSAGES),
                        Math.min(freeBytes, MAX_BYTES));
        return chunk.add(first) ? chunk : null;
    }

    /** Appends a message; returns false if the chunk is full or closed. */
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

    /** Returns the number of messages of an open chunk. */
    int size() {
        return count;
    }

    /** Closes the chunk and moves its messages to an empty batch. */
    void moveTo(DeliveryBatch batch) {
        int size = COUNT.getAndSet(this, CLOSED);
        batch.fill(messages, size, timed);
    }

    /** Closes the chunk and moves its messages to the end of a buffer. */
    void moveTo(SubscriberBuffer buffer) {
        int size = COUNT.getAndSet(this, CLOSED);
        for (int i = 0; i < size; i++) {
            buffer.add(messages[i]);
        }
    }
}
