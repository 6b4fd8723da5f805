package io.mpreg.engine.monitor;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.topic.TopicName;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Map;

/**
 * A compact sequence of events with the same type, system, outcome and details, and no target. An
 * {@link Event} object is created only on reading.
 *
 * <p><b>Threads.</b> One writer at a time; any number of concurrent readers.
 */
public final class EventRun implements RingEntry {

    private static final int REFERENCES = 3;
    private static final int NUMBERS = 2;
    private static final VarHandle SIZE;

    static {
        try {
            SIZE = MethodHandles.lookup().findVarHandle(EventRun.class, "size", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final String type;
    private final MpregSystem system;
    private final boolean success;
    private final Map<String, String> details;
    private final Object[] references;
    private final long[] numbers;
    private int size;

    /** Creates an empty run of successful events; see {@link Event} for the parameters. */
    public EventRun(String type, MpregSystem system, Map<String, String> details, int capacity) {
        this(type, system, true, details, capacity);
    }

    /** Creates an empty run; see {@link Event} for the parameters. */
    public EventRun(
            String type,
            MpregSystem system,
            boolean success,
            Map<String, String> details,
            int capacity) {
        this.type = type;
        this.system = system;
        this.success = success;
        this.details = details;
        this.references = new Object[REFERENCES * capacity];
        this.numbers = new long[NUMBERS * capacity];
    }

    private EventRun(EventRun full, Map<String, String> details) {
        this.type = full.type;
        this.system = full.system;
        this.success = full.success;
        this.details = details;
        this.references = full.references;
        this.numbers = full.numbers;
        this.size = full.size;
    }

    /**
     * Returns a run with other details that shares this run's storage.
     *
     * @throws IllegalStateException if this run is not full
     */
    public EventRun with(Map<String, String> others) {
        if (size() < capacity()) {
            throw new IllegalStateException("events are still to come");
        }
        return new EventRun(this, others);
    }

    /** Returns whether an event has this time and this very tracking id object. */
    public boolean isAbout(int index, Object trackingId, long millis) {
        return references[REFERENCES * index] == trackingId && millis(index) == millis;
    }

    /**
     * Adds an event, which readers see at once. The run must have room. See {@link Event} for the
     * other parameters.
     *
     * @param millis the time in epoch milliseconds
     */
    public void add(
            Object trackingId,
            Object correlationId,
            TopicName topic,
            long millis,
            long latencyNanos) {
        int at = size;
        int reference = REFERENCES * at;
        references[reference] = trackingId;
        references[reference + 1] = correlationId;
        references[reference + 2] = topic;
        numbers[NUMBERS * at] = millis;
        numbers[NUMBERS * at + 1] = latencyNanos;
        SIZE.setRelease(this, at + 1);
    }

    public int size() {
        return (int) SIZE.getAcquire(this);
    }

    public int capacity() {
        return numbers.length / NUMBERS;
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
        return numbers[NUMBERS * index];
    }

    long latencyNanos(int index) {
        return numbers[NUMBERS * index + 1];
    }

    public Event event(int index) {
        int reference = REFERENCES * index;
        return new Event(
                references[reference],
                references[reference + 1],
                type,
                system,
                null,
                (TopicName) references[reference + 2],
                latencyNanos(index),
                success,
                details);
    }
}
