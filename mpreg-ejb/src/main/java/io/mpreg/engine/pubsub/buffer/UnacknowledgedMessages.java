package io.mpreg.engine.pubsub.buffer;

import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The guaranteed messages that a persistent name has given to a connection and still keeps, in the
 * order of their rising marks. They count towards the limits of the name.
 *
 * <p><b>Threads.</b> Guarded by the subscriber's lock.
 */
final class UnacknowledgedMessages {

    private record Marked(long mark, UnifiedMessage message) {}

    private final BufferMemory bufferMemory;
    private final ArrayDeque<Marked> all = new ArrayDeque<>();
    private long bytes;

    UnacknowledgedMessages(BufferMemory bufferMemory) {
        this.bufferMemory = bufferMemory;
    }

    int size() {
        return all.size();
    }

    /** Returns the approximate heap size of the messages. */
    long bytes() {
        return bytes;
    }

    void add(long mark, UnifiedMessage message) {
        all.addLast(new Marked(mark, message));
        int weight = MessageWeight.of(message);
        bytes += weight;
        bufferMemory.hold(message, weight);
    }

    /**
     * Removes and returns the message with a mark and all before it. A mark that is not here
     * removes none, because it says nothing about messages that were sent again under new marks.
     */
    List<UnifiedMessage> removeThrough(long mark) {
        int count = 0;
        for (Marked marked : all) {
            count++;
            if (marked.mark >= mark) {
                return marked.mark == mark ? remove(count) : List.of();
            }
        }
        return List.of();
    }

    /** Removes and returns all messages, in order. */
    List<UnifiedMessage> drain() {
        return remove(all.size());
    }

    private List<UnifiedMessage> remove(int count) {
        List<UnifiedMessage> removed = new ArrayList<>(count);
        while (removed.size() < count) {
            removed.add(removed(all.removeFirst()));
        }
        return removed;
    }

    /** Removes and returns the oldest message that passes a test; null if there is none. */
    @Nullable UnifiedMessage removeFirst(Predicate<UnifiedMessage> test) {
        for (Iterator<Marked> each = all.iterator(); each.hasNext(); ) {
            Marked marked = each.next();
            if (test.test(marked.message)) {
                each.remove();
                return removed(marked);
            }
        }
        return null;
    }

    private UnifiedMessage removed(Marked marked) {
        int weight = MessageWeight.of(marked.message);
        bytes -= weight;
        bufferMemory.release(marked.message, weight);
        return marked.message;
    }

    void replaceAll(UnaryOperator<UnifiedMessage> by) {
        for (int left = all.size(); left > 0; left--) {
            Marked marked = all.removeFirst();
            add(marked.mark, by.apply(removed(marked)));
        }
    }

    /** Returns a copy of the contents, in order. */
    List<UnifiedMessage> messages() {
        return all.stream().map(Marked::message).toList();
    }
}
