package io.mpreg.engine.pubsub.buffer;

import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A growing ring of messages. All but the first few are booked in {@link BufferMemory}.
 *
 * <p><b>Threads.</b> Guarded by the subscriber's lock.
 */
final class MessageRing extends SubscriberBuffer {

    private static final @Nullable UnifiedMessage[] EMPTY = new UnifiedMessage[0];
    private static final int INITIAL_CAPACITY = 8;

    /** Messages that are not worth booking: most subscribers never have more. */
    private static final int UNCOUNTED_MESSAGES = 16;

    private static final int UNCOUNTED_BYTES = 4 << 10;

    private final BufferMemory bufferMemory;

    // The size is a power of two, so that an index wraps by masking.
    private @Nullable UnifiedMessage[] ring = EMPTY;
    private int head;
    private int size;
    private long bytes;

    /** Number of booked messages; these are always the newest. */
    private int counted;

    MessageRing(BufferMemory bufferMemory) {
        this.bufferMemory = bufferMemory;
    }

    void addLast(UnifiedMessage message) {
        ensureCapacity();
        ring[head + size & ring.length - 1] = message;
        int weight = added(message);
        if (counted > 0 || isWorthCounting()) {
            counted++;
            bufferMemory.hold(message, weight);
        }
    }

    void addFirst(UnifiedMessage message) {
        ensureCapacity();
        head = head - 1 & ring.length - 1;
        ring[head] = message;
        boolean all = counted == size;
        int weight = added(message);
        if (all && isWorthCounting()) {
            counted++;
            bufferMemory.hold(message, weight);
        }
    }

    @Override
    @Nullable UnifiedMessage add(UnifiedMessage message) {
        addLast(message);
        return null;
    }

    @Override
    boolean putBack(UnifiedMessage message) {
        addFirst(message);
        return true;
    }

    @Override
    boolean replaces(UnifiedMessage message) {
        return false;
    }

    private int added(UnifiedMessage message) {
        int weight = MessageWeight.of(message);
        size++;
        bytes += weight;
        return weight;
    }

    private boolean isWorthCounting() {
        return size > UNCOUNTED_MESSAGES || bytes > UNCOUNTED_BYTES;
    }

    @Override
    @Nullable UnifiedMessage poll() {
        if (size == 0) {
            return null;
        }
        UnifiedMessage message = ring[head];
        ring[head] = null;
        head = head + 1 & ring.length - 1;
        removed(message, counted == size);
        return message;
    }

    @Override
    @Nullable UnifiedMessage pollLast() {
        if (size == 0) {
            return null;
        }
        int last = head + size - 1 & ring.length - 1;
        UnifiedMessage message = ring[last];
        ring[last] = null;
        removed(message, counted > 0);
        return message;
    }

    private void removed(@Nullable UnifiedMessage message, boolean wasCounted) {
        size--;
        if (message != null) {
            int weight = MessageWeight.of(message);
            bytes -= weight;
            if (wasCounted) {
                counted--;
                bufferMemory.release(message, weight);
            }
        }
    }

    @Override
    int size() {
        return size;
    }

    @Override
    long bytes() {
        return bytes;
    }

    @Override
    List<UnifiedMessage> messages() {
        List<UnifiedMessage> all = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            UnifiedMessage message = ring[head + i & ring.length - 1];
            if (message != null) {
                all.add(message);
            }
        }
        return all;
    }

    private void ensureCapacity() {
        if (size < ring.length) {
            return;
        }
        @Nullable UnifiedMessage[] larger =
                new UnifiedMessage[Math.max(INITIAL_CAPACITY, 2 * ring.length)];
        int first = ring.length - head;
        System.arraycopy(ring, head, larger, 0, first);
        System.arraycopy(ring, 0, larger, first, head);
        ring = larger;
        head = 0;
    }
}
