package io.mpreg.engine.pubsub.event;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.monitor.EventChunk;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Clock;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records each delivery in the monitor before its listener runs, and counts it. Deliveries to a
 * fast listener are recorded in chunks.
 *
 * <p><b>Threads.</b> Confined to the delivering thread.
 */
public final class DeliveryRecorder {

    static final String TYPE = "message.delivered";

    private static final int MAX_CHUNK = 64;

    /** Maximum duration of a chunk. */
    private static final long CHUNK_MILLIS = 1;

    /** Deliveries between two readings of the clock. */
    private static final int CLOCK_INTERVAL = 8;

    private final ExchangeEvents events;
    private final boolean watched;

    // Copies, because the fields of the exchange may share a cache line with a publisher's counter.
    private final Clock clock;
    private boolean byPattern;

    private @Nullable EventChunk chunk;
    private int length = 1;
    private int left;
    private int coming;
    private boolean first;
    private int unwatched;
    private long since;
    private long now;

    public DeliveryRecorder(ExchangeEvents events) {
        this.events = events;
        this.clock = events.clock;
        this.watched = events.monitor.watches(MpregSystem.PUBSUB);
    }

    /**
     * Begins a batch. Event positions are reserved for its messages only, because later messages
     * may be their effects.
     */
    public void begin(int messages) {
        coming = messages;
        byPattern = events.countsPatterns();
        first = true;
    }

    /** Records the delivery of one message. */
    public void add(UnifiedMessage message, boolean replayed, Map<String, String> details) {
        if (byPattern) {
            events.countByPattern(message);
        }
        if (!watched) {
            if (++unwatched == MAX_CHUNK) {
                count();
            }
            return;
        }
        if (left == 0 || (left % CLOCK_INTERVAL == 0 && isSlow())) {
            next(details);
        }
        left--;
        coming--;
        EventChunk to = chunk;
        if (to == null) {
            events.monitor.record(events.delivered(message, now, replayed, details));
            unwatched++;
        } else {
            to.add(
                    message.id(),
                    ExchangeEvents.correlation(message),
                    message.topic(),
                    now,
                    ExchangeEvents.latency(message, now, replayed));
        }
    }

    /** Records the delivery of a whole batch. */
    public void addAll(MessageBatch batch, Map<String, String> details) {
        events.countByPattern(batch);
        int count = batch.count();
        unwatched += watched ? 0 : count;
        now = watched ? clock.millis() : now;
        int next;
        for (int from = 0; watched && from < count; from = next) {
            next = Math.min(count, from + MAX_CHUNK);
            long place =
                    batch.isReplayed(from)
                            ? -1
                            : events.monitor.reserve(MpregSystem.PUBSUB, next - from);
            if (place >= 0) {
                EventChunk shared =
                        events.sharedChunks.chunk(batch, from, next - from, now, details);
                events.monitor.place(place, shared, now);
                events.monitor.countAll(shared);
            } else {
                record(batch, from, next, details);
            }
            unwatched += next - from;
        }
    }

    private void record(MessageBatch batch, int from, int to, Map<String, String> details) {
        for (int i = from; i < to; i++) {
            events.monitor.record(
                    events.delivered(batch.get(i), now, batch.isReplayed(i), details));
        }
    }

    private boolean isSlow() {
        now = clock.millis();
        return now - since > CHUNK_MILLIS;
    }

    /* Size a chunk by the number of messages that the listener probably handles in CHUNK_MILLIS. */
    private void next(Map<String, String> details) {
        count();
        now = clock.millis();
        // Idle time before the first message says nothing about the listener's speed.
        if (!first || length == 1) {
            length = now - since > CHUNK_MILLIS ? 1 : Math.min(MAX_CHUNK, 2 * length);
        }
        first = false;
        begin(Math.min(length, Math.max(1, coming)), details);
    }

    private void begin(int messages, Map<String, String> details) {
        since = now;
        left = messages;
        long place = events.monitor.reserve(MpregSystem.PUBSUB, messages);
        if (place >= 0) {
            EventChunk begun = new EventChunk(TYPE, MpregSystem.PUBSUB, details, messages);
            events.monitor.place(place, begun, now);
            chunk = begun;
        }
    }

    /** Ends the batch and counts its deliveries. */
    public void end() {
        if (length > 1 && chunk != null && isSlow()) {
            length = 1;
        }
        count();
        left = 0;
    }

    private void count() {
        int all = unwatched;
        EventChunk noted = chunk;
        if (noted != null) {
            events.monitor.countAll(noted);
            all += noted.size();
            chunk = null;
        }
        if (all > 0) {
            events.delivered.add(all);
        }
        unwatched = 0;
    }
}
