package io.mpreg.engine.pubsub.buffer;

import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The live messages that wait for one subscriber, in order. The owner enforces the capacity.
 *
 * <p><b>Threads.</b> Guarded by the subscriber's lock.
 */
abstract sealed class SubscriberBuffer permits MessageRing, SubscriberBuffer.Coalescing {

    /** Creates a buffer that keeps every message, or one for each value of a header. */
    static SubscriberBuffer of(@Nullable String coalesceBy, BufferMemory bufferMemory) {
        return coalesceBy == null
                ? new MessageRing(bufferMemory)
                : new Coalescing(coalesceBy, bufferMemory);
    }

    /**
     * Adds a message.
     *
     * @return the message that it replaced, or null
     */
    abstract @Nullable UnifiedMessage add(UnifiedMessage message);

    /** Puts a message back at the front; returns false if this buffer cannot do that. */
    abstract boolean putBack(UnifiedMessage message);

    /** Removes and returns the oldest message; null if there is none. */
    abstract @Nullable UnifiedMessage poll();

    /** Removes and returns the newest message; null if there is none. */
    abstract @Nullable UnifiedMessage pollLast();

    /** Returns whether the message would replace another one, and so needs no room. */
    abstract boolean replaces(UnifiedMessage message);

    abstract int size();

    /** Returns the approximate heap size of the messages. */
    abstract long bytes();

    /** Returns a copy of the contents, in order. */
    abstract List<UnifiedMessage> messages();

    /** Removes and returns all messages, in order. */
    List<UnifiedMessage> drain() {
        List<UnifiedMessage> all = new ArrayList<>(size());
        UnifiedMessage message;
        while ((message = poll()) != null) {
            all.add(message);
        }
        return all;
    }

    /** The buffer that keeps one message for each value of a header. */
    static final class Coalescing extends SubscriberBuffer {

        private final String header;
        private final BufferMemory bufferMemory;
        private final Map<Object, UnifiedMessage> messages = new LinkedHashMap<>();
        private long bytes;

        Coalescing(String header, BufferMemory bufferMemory) {
            this.header = header;
            this.bufferMemory = bufferMemory;
        }

        @Override
        @Nullable UnifiedMessage add(UnifiedMessage message) {
            String key = message.headers().values().get(header);
            UnifiedMessage before = messages.put(key == null ? new Object() : key, message);
            hold(message);
            if (before != null) {
                release(before);
            }
            return before;
        }

        private void hold(UnifiedMessage message) {
            int weight = MessageWeight.of(message);
            bytes += weight;
            bufferMemory.hold(message, weight);
        }

        private void release(UnifiedMessage message) {
            int weight = MessageWeight.of(message);
            bytes -= weight;
            bufferMemory.release(message, weight);
        }

        /* A later message with the same key may already hold the position. */
        @Override
        boolean putBack(UnifiedMessage message) {
            return false;
        }

        @Override
        @Nullable UnifiedMessage poll() {
            Iterator<UnifiedMessage> all = messages.values().iterator();
            if (!all.hasNext()) {
                return null;
            }
            UnifiedMessage oldest = all.next();
            all.remove();
            release(oldest);
            return oldest;
        }

        /* A coalescing buffer always gives up its oldest message. */
        @Override
        @Nullable UnifiedMessage pollLast() {
            return poll();
        }

        @Override
        boolean replaces(UnifiedMessage message) {
            String key = message.headers().values().get(header);
            return key != null && messages.containsKey(key);
        }

        @Override
        int size() {
            return messages.size();
        }

        @Override
        long bytes() {
            return bytes;
        }

        @Override
        List<UnifiedMessage> messages() {
            return new ArrayList<>(messages.values());
        }
    }
}
