package io.mpreg.engine.pubsub.event;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.monitor.EventChunk;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.traffic.TopicTraffic;
import io.mpreg.engine.traffic.TrafficMeter;
import io.mpreg.engine.traffic.TrafficSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records publications in the monitor, and counts them by client and topic. Consecutive
 * publications of one client with no other event in between share one chunk.
 *
 * <p><b>Threads.</b> Guarded by the sequencer lock.
 */
public final class PublicationRecorder {

    private static final int MAX_CHUNK = 64;

    /** Event positions that may be reserved after a chunk that is still being filled. */
    private static final int MAX_DISTANCE = 512;

    private static final String TYPE = TrafficSource.PUBLISHED;

    private final Monitor monitor;
    private @Nullable EventChunk chunk;
    private long end;
    private long begunAt;
    private int length = 1;

    private final TopicTraffic topics;

    // The last publisher, and the details of its events.
    private TrafficSource publisher = TrafficMeter.NONE.source();
    private Map<String, String> details = Map.of();

    // The last publisher without a meter, such as a schedule or another cluster.
    private Caller unmetered = Caller.NODE;
    private TrafficSource unmeteredSource = Caller.NODE.source();

    public PublicationRecorder(Monitor monitor, long now) {
        this.monitor = monitor;
        this.topics = new TopicTraffic(now);
    }

    /** Returns the rates of the busiest topics. */
    public TopicTraffic.Reading traffic(long now) {
        return topics.read(now);
    }

    /**
     * Records a message that is about to be dispatched.
     *
     * @param fresh whether the node has just generated its id
     */
    @SuppressWarnings("ReferenceEquality") // a meter keeps its source, and a miss is harmless
    public void add(ClientContext by, UnifiedMessage message, long now, boolean fresh) {
        TrafficSource source = count(by, message, now);
        if (!monitor.watches(MpregSystem.PUBSUB)) {
            return;
        }
        Object correlation = ExchangeEvents.correlation(message);
        boolean alone = fresh && correlation == message.id();
        boolean same = source == publisher;
        if (!same) {
            publisher = source;
            details = by.traffic().counts() ? by.traffic().details() : source.details();
        }
        EventChunk to = chunk;
        if (to == null || !same || to.size() == to.capacity() || !fits(alone, now)) {
            to = next(now, alone);
        }
        if (to == null) {
            monitor.remember(ExchangeEvents.event(TYPE, message, 0, true, details), now);
        } else {
            to.add(message.id(), correlation, message.topic(), now, 0);
        }
    }

    @SuppressWarnings("ReferenceEquality") // a miss is harmless
    private TrafficSource count(ClientContext by, UnifiedMessage message, long now) {
        TrafficMeter meter = by.traffic();
        int bytes = message.payload().weight();
        TrafficSource source;
        if (meter.counts()) {
            meter.published(bytes);
            source = meter.source();
        } else {
            if (by.caller() != unmetered) {
                unmetered = by.caller();
                unmeteredSource = unmetered.source();
            }
            source = unmeteredSource;
        }
        if (!message.topic().isControl()) {
            topics.add(message.topic().value(), bytes, source, now);
        }
        return source;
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
            EventChunk begun = new EventChunk(TYPE, MpregSystem.PUBSUB, details, length);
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
