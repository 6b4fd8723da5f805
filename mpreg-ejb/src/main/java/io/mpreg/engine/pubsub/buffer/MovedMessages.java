package io.mpreg.engine.pubsub.buffer;

import io.mpreg.api.Ulid;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The merge of a durable name's messages from another node with those collected here.
 *
 * <p><b>Threads.</b> Needs the subscriber's lock.
 */
public final class MovedMessages {
    /** The difference up to which the timestamps of two nodes say nothing about order. */
    public static final long CLOCK_TOLERANCE_MILLIS = 500;

    private MovedMessages() {}

    public static List<UnifiedMessage> list(PendingMessages pending) {
        List<UnifiedMessage> all = new ArrayList<>(pending.replay().messages());
        all.addAll(pending.buffer().messages());
        return all;
    }

    /**
     * Puts moved messages ahead of all but clearly older ones. Of a message that both nodes have,
     * the moved one stays.
     */
    public static void merge(
            PendingMessages pending, List<UnifiedMessage> moved, SubscriptionTerms terms) {
        if (moved.isEmpty()) {
            return;
        }
        Set<Ulid> ids = new HashSet<>();
        moved.forEach(message -> ids.add(message.id()));
        Deque<UnifiedMessage> here = new ArrayDeque<>();
        for (UnifiedMessage message : pending.drain()) {
            if (ids.contains(message.id())) {
                pending.release(message);
            } else {
                here.add(message);
            }
        }
        long first = moved.get(0).timestamp() - CLOCK_TOLERANCE_MILLIS;
        while (!here.isEmpty() && here.element().timestamp() < first) {
            pending.replay().addLast(here.remove());
        }
        for (UnifiedMessage message : moved) {
            if (terms.covers(message)) {
                pending.replay().addLast(message);
            } else {
                pending.release(message);
            }
        }
        here.forEach(message -> pending.replay().addLast(storedLast(pending, message)));
    }

    /** Stores a message again, because a restart replays messages in the order of the store. */
    private static UnifiedMessage storedLast(PendingMessages pending, UnifiedMessage message) {
        PersistentMessages persistence = pending.persistence();
        UnifiedMessage whole = pending.withPayload(message);
        if (persistence == null || DurableStore.isSpilled(whole)) {
            return whole;
        }
        UnifiedMessage copy = whole.withPayload(whole.payload());
        persistence.keep(copy);
        if (!persistence.has(copy)) {
            return whole;
        }
        persistence.release(whole);
        return copy;
    }
}
