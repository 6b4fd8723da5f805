package io.mpreg.engine.pubsub.buffer;

import io.mpreg.engine.pubsub.spi.DurableStore;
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
 * Messages on their way to a listener, from its mailbox or, while nothing waits there, straight
 * from their publisher.
 *
 * <p><b>Threads.</b> Belongs to the thread that delivers.
 */
public final class DeliveryBatch implements MessageBatch {

    /** How many messages leave the mailbox at once. */
    private static final int MAX_MESSAGES = 256;

    private static final int INITIAL_CAPACITY = 16;

    /** How many bytes of payloads leave the mailbox at once, but for a single message. */
    private static final long MAX_BYTES = 1 << 20;

    private static final UnifiedMessage[] NONE = new UnifiedMessage[0];

    private @Nullable UnifiedMessage[] messages = NONE;
    private int count;
    private int replayed;
    private @Nullable UnifiedMessage @Nullable [] redacted;
    private boolean timed;
    private boolean stored;
    private int delivered;

    /** Takes what waits, up to a number: first what is replayed. */
    void fill(MessageRing replay, SubscriberBuffer mailbox, long wanted) {
        int waiting = replay.size() + mailbox.size();
        int room = (int) Math.min(wanted, Math.min(waiting, MAX_MESSAGES));
        if (room > messages.length) {
            messages =
                    new UnifiedMessage[room <= INITIAL_CAPACITY ? INITIAL_CAPACITY : MAX_MESSAGES];
        }
        begin();
        // What is in a batch is not booked any more.
        long most = replay.bytes() + mailbox.bytes() > MAX_BYTES ? MAX_BYTES : Long.MAX_VALUE;
        while (count < room && replay.size() > 0 && most > 0) {
            most -= put(replay.poll());
        }
        replayed = count;
        while (count < room && mailbox.size() > 0 && replay.size() == 0 && most > 0) {
            most -= put(mailbox.poll());
        }
    }

    private int put(@Nullable UnifiedMessage message) {
        messages[count++] = message;
        if (message == null) {
            return 0;
        }
        timed |= message.deadline() != UnifiedMessage.NO_DEADLINE;
        stored |= DurableStore.isSpilled(message);
        return message.payload().weight();
    }

    /** Whether a message that came from the mailbox is worthless some day. */
    public boolean hasDeadlines() {
        return timed;
    }

    /** Whether only the store has some payload. */
    public boolean hasSpilled() {
        return stored;
    }

    /**
     * Puts another message in the place of each.
     *
     * @param by returns null for one that goes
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

    /** Begins with no message. */
    void begin() {
        count = 0;
        timed = false;
        stored = false;
        replayed = 0;
        delivered = 0;
    }

    /** Takes a message that was just published; false if it has no room. */
    public boolean add(UnifiedMessage message) {
        if (count == messages.length) {
            if (count == MAX_MESSAGES) {
                return false;
            }
            messages =
                    Arrays.copyOf(
                            messages,
                            count < INITIAL_CAPACITY
                                    ? INITIAL_CAPACITY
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

    /** Shows the messages as someone is to see them, until {@link #unredact}. */
    public void redact(UnaryOperator<UnifiedMessage> view) {
        @Nullable UnifiedMessage[] seen = new UnifiedMessage[count];
        for (int i = 0; i < count; i++) {
            seen[i] = view.apply(get(i));
        }
        redacted = seen;
    }

    /** Shows the messages as they are. */
    public void unredact() {
        redacted = null;
    }

    @Override
    public boolean isReplayed(int index) {
        return index < replayed;
    }

    /** Notes how many of them were delivered. */
    public void delivered(int number) {
        delivered = number;
    }

    /** How many of them were delivered. */
    public int delivered() {
        return delivered;
    }

    /** What was not delivered. */
    public List<UnifiedMessage> undelivered() {
        List<UnifiedMessage> left = new ArrayList<>(count - delivered);
        for (int i = delivered; i < count; i++) {
            left.add(get(i));
        }
        return left;
    }

    public void clear() {
        Arrays.fill(messages, 0, count, null);
        begin();
    }
}
