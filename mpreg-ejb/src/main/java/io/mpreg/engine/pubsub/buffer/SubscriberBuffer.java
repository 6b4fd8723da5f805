package io.mpreg.engine.pubsub.buffer;

import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The messages that wait for one subscriber, in order. It grows as far as its owner lets it.
 *
 * <p><b>Threads.</b> Guarded by its owner's lock.
 */
abstract sealed class SubscriberBuffer {

    /** A mailbox that keeps every message, or one for each value of a header. */
    static SubscriberBuffer of(@Nullable String coalesceBy, BufferMemory holdings) {
        return coalesceBy == null ? new Plain(holdings) : new Coalescing(coalesceBy, holdings);
    }

    /**
     * Adds a message.
     *
     * @return the message whose place it took, if it took one
     */
    abstract @Nullable UnifiedMessage add(UnifiedMessage message);

    /** Puts a message back that was the oldest; false if it cannot go there. */
    abstract boolean putBack(UnifiedMessage message);

    /** The oldest message, which leaves; null if there is none. */
    abstract @Nullable UnifiedMessage poll();

    /** The newest message, which leaves; null if there is none. */
    abstract @Nullable UnifiedMessage pollLast();

    /** Removes and returns the oldest message that passes a test; null if there is none. */
    abstract @Nullable UnifiedMessage removeFirst(Predicate<UnifiedMessage> test);

    /** The oldest message, which stays; null if there is none. */
    abstract @Nullable UnifiedMessage peek();

    /** Puts another message in the place of each. */
    abstract void replaceAll(UnaryOperator<UnifiedMessage> by);

    /** Whether adding the message takes no room, because it takes another's place. */
    abstract boolean replaces(UnifiedMessage message);

    abstract int size();

    /** About how much memory the messages take. */
    abstract long bytes();

    /** A copy of what is here, in order. */
    abstract List<UnifiedMessage> messages();

    /** Takes everything out, in order. */
    List<UnifiedMessage> drain() {
        List<UnifiedMessage> all = new ArrayList<>(size());
        UnifiedMessage message;
        while ((message = poll()) != null) {
            all.add(message);
        }
        return all;
    }

    private static final class Plain extends SubscriberBuffer {

        private final MessageRing ring;

        Plain(BufferMemory holdings) {
            ring = new MessageRing(holdings);
        }

        @Override
        @Nullable UnifiedMessage add(UnifiedMessage message) {
            ring.addLast(message);
            return null;
        }

        @Override
        boolean putBack(UnifiedMessage message) {
            ring.addFirst(message);
            return true;
        }

        @Override
        @Nullable UnifiedMessage poll() {
            return ring.poll();
        }

        @Override
        @Nullable UnifiedMessage pollLast() {
            return ring.pollLast();
        }

        @Override
        @Nullable UnifiedMessage removeFirst(Predicate<UnifiedMessage> test) {
            return ring.removeFirst(test);
        }

        @Override
        @Nullable UnifiedMessage peek() {
            return ring.peek();
        }

        @Override
        void replaceAll(UnaryOperator<UnifiedMessage> by) {
            ring.replaceAll(by);
        }

        @Override
        boolean replaces(UnifiedMessage message) {
            return false;
        }

        @Override
        int size() {
            return ring.size();
        }

        @Override
        long bytes() {
            return ring.bytes();
        }

        @Override
        List<UnifiedMessage> messages() {
            return ring.messages();
        }
    }

    private static final class Coalescing extends SubscriberBuffer {

        private final String header;
        private final BufferMemory holdings;
        private final Map<Object, UnifiedMessage> messages = new LinkedHashMap<>();
        private long bytes;

        Coalescing(String header, BufferMemory holdings) {
            this.header = header;
            this.holdings = holdings;
        }

        @Override
        @Nullable UnifiedMessage add(UnifiedMessage message) {
            String key = message.headers().values().get(header);
            UnifiedMessage before = messages.put(key == null ? new Object() : key, message);
            hold(message);
            if (before != null) {
                letGo(before);
            }
            return before;
        }

        private void hold(UnifiedMessage message) {
            int weight = MessageWeight.of(message);
            bytes += weight;
            holdings.hold(message, weight);
        }

        private void letGo(UnifiedMessage message) {
            int weight = MessageWeight.of(message);
            bytes -= weight;
            holdings.release(message, weight);
        }

        /* What came since with the same key has its place in the order. */
        @Override
        boolean putBack(UnifiedMessage message) {
            return false;
        }

        @Override
        @Nullable UnifiedMessage poll() {
            return removeFirst(message -> true);
        }

        @Override
        @Nullable UnifiedMessage removeFirst(Predicate<UnifiedMessage> test) {
            for (var all = messages.values().iterator(); all.hasNext(); ) {
                UnifiedMessage message = all.next();
                if (test.test(message)) {
                    all.remove();
                    letGo(message);
                    return message;
                }
            }
            return null;
        }

        /* Of those that are replaced by later ones, the oldest is the one to miss. */
        @Override
        @Nullable UnifiedMessage pollLast() {
            return poll();
        }

        @Override
        void replaceAll(UnaryOperator<UnifiedMessage> by) {
            messages.replaceAll(
                    (key, message) -> {
                        UnifiedMessage other = by.apply(message);
                        letGo(message);
                        hold(other);
                        return other;
                    });
        }

        @Override
        @Nullable UnifiedMessage peek() {
            Iterator<UnifiedMessage> first = messages.values().iterator();
            return first.hasNext() ? first.next() : null;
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
