package io.mpreg.engine.monitor;

import static java.lang.invoke.MethodHandles.lookup;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.memory.FieldHandles;
import io.mpreg.engine.topic.TopicName;
import java.lang.invoke.VarHandle;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A compact sequence of events with the same type, system, outcome and details, and no target. An
 * {@link Event} object is created only on reading. Most events differ from the first one only in
 * their id, so the arrays for other differences are created on demand; an empty cell means none.
 *
 * <p><b>Threads.</b> One writer at a time; any number of concurrent readers.
 */
public final class EventChunk implements RingEntry {

    private static final int REFERENCES = 2;
    private static final int NUMBERS = 2;
    private static final VarHandle SIZE = FieldHandles.of(lookup(), "size", int.class);

    private final String type;
    private final MpregSystem system;
    private final boolean success;
    private final Map<String, String> details;
    private final Object[] ids;
    private @Nullable TopicName firstTopic;
    private long firstMillis;
    private long firstLatency;
    private @Nullable Object @Nullable [] references;
    private long @Nullable [] numbers;
    private int size;

    /** Creates an empty chunk of successful events; see {@link Event} for the parameters. */
    public EventChunk(String type, MpregSystem system, Map<String, String> details, int capacity) {
        this(type, system, true, details, capacity);
    }

    /** Creates an empty chunk; see {@link Event} for the parameters. */
    public EventChunk(
            String type,
            MpregSystem system,
            boolean success,
            Map<String, String> details,
            int capacity) {
        this.type = type;
        this.system = system;
        this.success = success;
        this.details = details;
        this.ids = new Object[capacity];
    }

    private EventChunk(EventChunk full, Map<String, String> details) {
        this.type = full.type;
        this.system = full.system;
        this.success = full.success;
        this.details = details;
        this.ids = full.ids;
        this.firstTopic = full.firstTopic;
        this.firstMillis = full.firstMillis;
        this.firstLatency = full.firstLatency;
        this.references = full.references;
        this.numbers = full.numbers;
        this.size = full.size;
    }

    /**
     * Returns a chunk with other details that shares this chunk's storage.
     *
     * @throws IllegalStateException if this chunk is not full
     */
    public EventChunk with(Map<String, String> others) {
        if (size() < capacity()) {
            throw new IllegalStateException("events are still to come");
        }
        return new EventChunk(this, others);
    }

    /** Returns whether an event has this time and this very tracking id object. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    public boolean isAbout(int index, Object trackingId, long millis) {
        return ids[index] == trackingId && millis(index) == millis;
    }

    /**
     * Adds an event, which readers see at once. The chunk must have room. See {@link Event} for the
     * other parameters.
     *
     * @param topic null for all events of the chunk, or for none
     * @param millis the time in epoch milliseconds
     */
    @SuppressWarnings("ReferenceEquality") // an equal topic is merely stored again
    public void add(
            Object trackingId,
            Object correlationId,
            @Nullable TopicName topic,
            long millis,
            long latencyNanos) {
        int at = size;
        ids[at] = trackingId;
        if (at == 0) {
            firstTopic = topic;
            firstMillis = millis;
            firstLatency = latencyNanos;
        }
        if (correlationId != trackingId || topic != firstTopic) {
            if (references == null) {
                references = new Object[REFERENCES * ids.length];
            }
            references[REFERENCES * at] = correlationId;
            references[REFERENCES * at + 1] = topic;
        }
        if (millis != firstMillis || latencyNanos != firstLatency) {
            if (numbers == null) {
                numbers = new long[NUMBERS * ids.length];
            }
            numbers[NUMBERS * at] = millis - firstMillis;
            numbers[NUMBERS * at + 1] = latencyNanos - firstLatency;
        }
        SIZE.setRelease(this, at + 1);
    }

    public int size() {
        return (int) SIZE.getAcquire(this);
    }

    public int capacity() {
        return ids.length;
    }

    String type() {
        return type;
    }

    MpregSystem system() {
        return system;
    }

    boolean success() {
        return success;
    }

    /** Returns the details that all events share. */
    public Map<String, String> details() {
        return details;
    }

    /** Returns an event's time in epoch milliseconds. */
    public long millis(int index) {
        long[] differences = numbers;
        return firstMillis + (differences == null ? 0 : differences[NUMBERS * index]);
    }

    long latencyNanos(int index) {
        long[] differences = numbers;
        return firstLatency + (differences == null ? 0 : differences[NUMBERS * index + 1]);
    }

    /** Returns whether all events have the same time and latency. */
    boolean isUniform() {
        return numbers == null;
    }

    public Event event(int index) {
        @Nullable Object[] differences = references;
        Object correlation = differences == null ? null : differences[REFERENCES * index];
        Object topic = differences == null ? null : differences[REFERENCES * index + 1];
        return new Event(
                ids[index],
                correlation == null ? ids[index] : correlation,
                type,
                system,
                null,
                topic == null ? firstTopic : (TopicName) topic,
                latencyNanos(index),
                success,
                details);
    }
}
