package io.mpreg.engine.pubsub.buffer;

import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.pubsub.event.PendingDrops;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.Objects;

/**
 * Decides which message is dropped when a subscriber is slower than its publishers.
 *
 * <pre>
 * policy        the buffer is full               the node is short of memory
 * DROP_OLDEST   oldest                           oldest
 * COALESCE      oldest, if the key is new        oldest
 * DROP_NEWEST   arriving                         newest
 * BLOCK         arriving, after the block time   newest
 * DISCONNECT    arriving; the subscription ends  oldest; the subscription ends
 * </pre>
 *
 * <p>A durable name without a listener drops its oldest messages, whatever its policy.
 *
 * <p>Methods that drop messages return whether a report is due, as {@link PendingDrops#add} does.
 *
 * <p><b>Threads.</b> Methods that drop messages need the subscriber's lock.
 */
public final class SlowConsumerRule {

    private SlowConsumerRule() {}

    /**
     * Returns whether a publisher should wait for room before a message is dropped.
     *
     * @param away whether the subscription has no listener
     */
    public static boolean blocks(SlowConsumerPolicy policy, boolean away) {
        return !away && policy == SlowConsumerPolicy.BLOCK;
    }

    /** Returns whether a drop for this reason disconnects the subscriber. */
    public static boolean disconnects(SlowConsumerPolicy policy, DropReason reason) {
        return reason == DropReason.DISCONNECTED
                || (reason == DropReason.MEMORY && policy == SlowConsumerPolicy.DISCONNECT);
    }

    /**
     * Handles a message that finds the buffer full: drops it, or adds it in place of older ones.
     *
     * @param away whether the subscription has no listener
     */
    public static boolean onFull(
            PendingMessages pending,
            UnifiedMessage arriving,
            SlowConsumerPolicy policy,
            boolean away,
            PendingDrops drops) {
        return switch (away ? SlowConsumerPolicy.DROP_OLDEST : policy) {
            case DROP_OLDEST, COALESCE -> replaceOldest(pending, arriving, away, drops);
            case DROP_NEWEST -> drops.add(arriving, DropReason.NEWEST);
            case BLOCK -> drops.add(arriving, DropReason.BLOCKED);
            case DISCONNECT -> drops.add(arriving, DropReason.DISCONNECTED);
        };
    }

    /** Frees memory until {@code maxBytes} or a single message is left. */
    public static boolean onMemoryShortage(
            PendingMessages pending, long maxBytes, SlowConsumerPolicy policy, PendingDrops drops) {
        boolean newest =
                policy == SlowConsumerPolicy.DROP_NEWEST || policy == SlowConsumerPolicy.BLOCK;
        boolean report = false;
        while (pending.bytes() > maxBytes && pending.size() > 1) {
            UnifiedMessage dropped =
                    newest && pending.live() > 0
                            ? pending.buffer().pollLast()
                            : oldestPart(pending).poll();
            report |= drops.add(Objects.requireNonNull(dropped), DropReason.MEMORY);
        }
        return report;
    }

    private static boolean replaceOldest(
            PendingMessages pending, UnifiedMessage arriving, boolean away, PendingDrops drops) {
        boolean report = dropOldest(pending, arriving, away, drops);
        if (pending.hasRoom(arriving, away)) {
            pending.add(arriving);
        } else {
            report |= drops.add(arriving, DropReason.NEWEST);
        }
        return report;
    }

    private static boolean dropOldest(
            PendingMessages pending, UnifiedMessage arriving, boolean away, PendingDrops drops) {
        boolean report = false;
        while (!pending.hasRoom(arriving, away)) {
            SubscriberBuffer part = away ? oldestPart(pending) : pending.buffer();
            UnifiedMessage oldest = part.poll();
            if (oldest == null) {
                break;
            }
            report |= drops.add(oldest, DropReason.OLDEST);
        }
        return report;
    }

    private static SubscriberBuffer oldestPart(PendingMessages pending) {
        return pending.replayed() > 0 ? pending.replay() : pending.buffer();
    }
}
