package io.mpreg.engine.pubsub.buffer;

import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Messages in flight to a listener, taken from its buffer or directly from their publisher.
 *
 * <p><b>Threads.</b> Confined to the delivering thread.
 */
public final class DeliveryBatch implements MessageBatch {

    public static final int MAX_MESSAGES = 256;

    private static final int INITIAL_CAPACITY = 16;

    /** Payload bytes after which a batch ends; a single message may exceed them. */
    private static final long MAX_BYTES = 1 << 20;

    private static final UnifiedMessage[] NONE = new UnifiedMessage[0];

    private @Nullable UnifiedMessage[] messages = NONE;
    private int count;
    private int replayed;
    private @Nullable UnifiedMessage @Nullable [] redacted;
    private long @Nullable [] marks;
    private boolean timed;

    private int delivered;

    /** The size of the last batch. */
    private int expected;

    /** Takes up to {@code wanted} pending messages, replayed ones first. */
    void fill(MessageRing replay, SubscriberBuffer buffer, long wanted) {
        int waiting = replay.size() + buffer.size();
        int room = (int) Math.min(wanted, Math.min(waiting, MAX_MESSAGES));
        if (room > messages.length) {
            messages = new UnifiedMessage[room];
        }
        begin();
        // Limit the bytes, because a batch is not booked on the memory budget.
        long max = replay.bytes() + buffer.bytes() > MAX_BYTES ? MAX_BYTES : Long.MAX_VALUE;
        while (count < room && replay.size() > 0 && max > 0) {
            max -= put(replay.poll());
        }
        replayed = count;
        while (count < room && buffer.size() > 0 && replay.size() == 0 && max > 0) {
            max -= put(buffer.poll());
        }
    }

    /** Takes live messages without reading them. */
    void fill(UnifiedMessage[] live, int size, boolean withDeadlines) {
        begin();
        messages = Arrays.copyOf(live, size);
        count = size;
        timed = withDeadlines;
    }

    private int put(@Nullable UnifiedMessage message) {
        messages[count++] = message;
        if (message == null) {
            return 0;
        }
        timed |= message.deadline() != UnifiedMessage.NO_DEADLINE;

        return message.payload().weight();
    }

    /** Returns whether any message from the buffer has a deadline. */
    public boolean hasDeadlines() {
        return timed;
    }

    /**
     * Replaces each message.
     *
     * @param by returns the replacement, or null to remove the message
     */
    public void replaceAll(Function<UnifiedMessage, @Nullable UnifiedMessage> by) {
        int left = 0;
        int leftReplayed = 0;
        for (int i = 0; i < count; i++) {
            UnifiedMessage other = by.apply(get(i));
            if (other != null) {
                messages[left++] = other;
                leftReplayed += isReplayed(i) ? 1 : 0;
            }
        }
        Arrays.fill(messages, left, count, null);
        count = left;
        replayed = leftReplayed;
    }

    /** Resets the batch to empty. */
    void begin() {
        marks = null;
        count = 0;
        timed = false;

        replayed = 0;
        delivered = 0;
    }

    /** Adds a message that was just published; returns false if the batch is full. */
    public boolean add(UnifiedMessage message) {
        if (count == messages.length) {
            if (count == MAX_MESSAGES) {
                return false;
            }
            messages =
                    Arrays.copyOf(
                            messages,
                            count < INITIAL_CAPACITY
                                    ? Math.max(INITIAL_CAPACITY, expected)
                                    : Math.min(MAX_MESSAGES, 4 * count));
        }
        messages[count++] = message;
        return true;
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public UnifiedMessage get(int index) {
        @Nullable UnifiedMessage[] seen = redacted;
        return Objects.requireNonNull((seen == null ? messages : seen)[index]);
    }

    /** Shows the messages through a view until {@link #unredact} is called. */
    public void redact(UnaryOperator<UnifiedMessage> view) {
        @Nullable UnifiedMessage[] seen = new UnifiedMessage[count];
        for (int i = 0; i < count; i++) {
            seen[i] = view.apply(get(i));
        }
        redacted = seen;
    }

    /** Shows the original messages again. */
    public void unredact() {
        redacted = null;
    }

    @Override
    public boolean isReplayed(int index) {
        return index < replayed;
    }

    @Override
    public long mark(int index) {
        return marks == null ? NO_MARK : marks[index];
    }

    /** Adds a message of a persistent name to a batch that has room. Replayed ones come first. */
    public void add(UnifiedMessage message, boolean isReplayed, long mark) {
        replayed += isReplayed ? 1 : 0;
        if (mark != NO_MARK) {
            marks = marks == null ? new long[MAX_MESSAGES] : marks;
            marks[count] = mark;
        }
        add(message);
    }

    /** Sets the number of delivered messages. */
    public void delivered(int number) {
        delivered = number;
    }

    /** Returns the number of delivered messages. */
    public int delivered() {
        return delivered;
    }

    public List<UnifiedMessage> undelivered() {
        List<UnifiedMessage> left = new ArrayList<>(count - delivered);
        for (int i = delivered; i < count; i++) {
            left.add(get(i));
        }
        return left;
    }

    public void clear() {
        // A new array is cheaper to store into than an old one, and an idle subscriber needs none.
        messages = NONE;
        expected = count;
        begin();
    }
}
