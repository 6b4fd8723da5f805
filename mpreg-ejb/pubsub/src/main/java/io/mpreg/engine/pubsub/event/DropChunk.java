package io.mpreg.engine.pubsub.event;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.Ulid;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.EventChunk;
import io.mpreg.engine.pubsub.spi.Drop;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive drops of one subscription or group with the same reason. The chunk holds ids and
 * topics, not the messages.
 *
 * <p><b>Threads.</b> Filled under a lock; read by any thread.
 */
public final class DropChunk {

    private static final String TYPE = "message.dropped";

    private final String subscription;
    private final DropReason reason;
    private final EventChunk events;
    private final long millis;

    /**
     * Creates an empty chunk.
     *
     * @param millis the start time, which stands for all drops because a chunk is short
     * @param before an earlier chunk whose details may be reused; null for none
     */
    public DropChunk(
            String subscription,
            DropReason reason,
            int capacity,
            long millis,
            @Nullable DropChunk before) {
        this.subscription = subscription;
        this.reason = reason;
        this.millis = millis;
        this.events =
                new EventChunk(
                        TYPE,
                        MpregSystem.PUBSUB,
                        reason == DropReason.COALESCED,
                        before != null && before.isOf(subscription, reason)
                                ? before.events.details()
                                : Map.of("subscription", subscription, "reason", reason.name()),
                        capacity);
    }

    public void add(UnifiedMessage message) {
        events.add(message.id(), ExchangeEvents.correlation(message), message.topic(), millis, 0);
    }

    boolean isOf(String someone, DropReason why) {
        return reason == why && subscription.equals(someone);
    }

    boolean isFull() {
        return events.size() == events.capacity();
    }

    int size() {
        return events.size();
    }

    public String subscription() {
        return subscription;
    }

    public DropReason reason() {
        return reason;
    }

    long millis() {
        return millis;
    }

    EventChunk events() {
        return events;
    }

    /** Returns the first drop; the chunk must not be empty. */
    public Event first() {
        return events.event(0);
    }

    /** Appends each drop to a list. */
    void into(List<Drop> all) {
        for (int i = 0; i < events.size(); i++) {
            Event event = events.event(i);
            all.add(
                    new Drop(
                            (Ulid) event.trackingId(),
                            String.valueOf(event.topic()),
                            subscription,
                            reason,
                            millis));
        }
    }
}
