package io.mpreg.engine.pubsub.event;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.monitor.EventChunk;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records publications in the monitor, without counting them. Consecutive publications with no
 * other event in between share one chunk.
 *
 * <p><b>Threads.</b> Guarded by the sequencer lock.
 */
public final class PublicationRecorder {

    private static final int MAX_CHUNK = 64;

    /** Event positions that may be reserved after a chunk that is still being filled. */
    private static final int MAX_DISTANCE = 512;

    private static final String TYPE = "message.published";

    private final Monitor monitor;
    private @Nullable EventChunk chunk;
    private long end;
    private long begunAt;
    private int length = 1;

    public PublicationRecorder(Monitor monitor) {
        this.monitor = monitor;
    }

    /**
     * Records a message that is about to be dispatched.
     *
     * @param fresh whether the node has just generated its id
     */
    public void add(UnifiedMessage message, long now, boolean fresh) {
        if (!monitor.watches(MpregSystem.PUBSUB)) {
            return;
        }
        Object correlation = ExchangeEvents.correlation(message);
        boolean alone = fresh && correlation == message.id();
        EventChunk to = chunk;
        if (to == null || to.size() == to.capacity() || !fits(alone, now)) {
            to = next(now, alone);
        }
        if (to == null) {
            monitor.remember(ExchangeEvents.event(TYPE, message, 0, true, Map.of()), now);
        } else {
            to.add(message.id(), correlation, message.topic(), now, 0);
        }
    }

    /*
     * A chunk can take an event only while no later position is reserved; otherwise an effect
     * might precede its cause. A message with a new id and no correlation has no earlier events,
     * so any position will do.
     */
    private boolean fits(boolean alone, long now) {
        // The events of a chunk share its reading of the hybrid clock.
        if (now - begunAt > 1) {
            return false;
        }
        long since = monitor.since(end);
        return since == 0 || (alone && since < MAX_DISTANCE);
    }

    /* A chunk that ended early sets the length of the next one. */
    private @Nullable EventChunk next(long now, boolean alone) {
        EventChunk last = chunk;
        if (last != null) {
            boolean outgrown = last.size() == last.capacity() && fits(alone, now);
            length = outgrown ? Math.min(MAX_CHUNK, 2 * length) : last.size();
        }
        chunk = null;
        long place = monitor.reserve(MpregSystem.PUBSUB, length);
        if (place >= 0) {
            EventChunk begun = new EventChunk(TYPE, MpregSystem.PUBSUB, Map.of(), length);
            monitor.place(place, begun, now);
            chunk = begun;
            begunAt = now;
            end = place + length;
        } else {
            length = 1;
        }
        return chunk;
    }
}
