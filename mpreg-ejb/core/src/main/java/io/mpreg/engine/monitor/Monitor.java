package io.mpreg.engine.monitor;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.monitor.TraceContext;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records events.
 *
 * <p><b>Threads.</b> Thread-safe. Recording never blocks.
 */
public interface Monitor {

    /** A monitor that records nothing. */
    Monitor OFF =
            new Monitor() {
                @Override
                public boolean watches(MpregSystem system) {
                    return false;
                }

                @Override
                public void record(Event event) {}
            };

    /** Returns whether a system's events are recorded. Check this before building an event. */
    boolean watches(MpregSystem system);

    /** Counts and stores an event. */
    void record(Event event);

    /**
     * Stores an event that is counted through {@link #counts}.
     *
     * @param millis the time in epoch milliseconds
     */
    default void remember(Event event, long millis) {
        record(event);
    }

    /**
     * Registers a system's own counter of successful operations, so that frequent operations are
     * counted only once.
     *
     * @param operations the total since the start; must never decrease
     */
    default void counts(MpregSystem system, LongSupplier operations) {}

    /**
     * Reserves consecutive places for upcoming events, so that each precedes its effects although
     * all are counted later. The events must have no target.
     *
     * @return the first place; negative if the events must be {@linkplain #record recorded} one by
     *     one
     */
    default long reserve(MpregSystem system, int count) {
        return -1;
    }

    /**
     * Stores an event at a reserved place without counting it.
     *
     * @param millis the time in epoch milliseconds
     */
    default void place(long place, Event event, long millis) {}

    /**
     * Returns the number of places reserved from a given place on. For the place just after a
     * reservation, 0 means that nothing was recorded since.
     */
    default long since(long place) {
        return Long.MAX_VALUE;
    }

    /**
     * Stores a chunk, with its present and future events, at the places reserved for its capacity.
     * The events are not counted yet.
     *
     * @param millis the first event's time in epoch milliseconds
     */
    default void place(long place, EventChunk chunk, long millis) {}

    /** Counts the events of a finished chunk. */
    default void countAll(EventChunk chunk) {}

    /** Counts the first {@code count} placed events, which must share one type and system. */
    default void countAll(Event[] events, int count) {}

    /** Returns the tracer; null if the server has none. */
    default @Nullable Spans spans() {
        return null;
    }

    /** Begins a span; null without a tracer, or if the headers carry no context. */
    default Spans.@Nullable OpenSpan span(
            Spans.Step step, String name, Headers headers, String correlationId) {
        Spans spans = spans();
        TraceContext parent = spans == null ? null : TraceContext.in(headers.values()).orElse(null);
        return spans == null || parent == null
                ? null
                : spans.start(step, name, parent, correlationId, 0);
    }

    /**
     * Records the creation of a message as a span, and returns its headers with that span as their
     * context.
     */
    default Headers traced(Spans.Step step, String name, Headers headers) {
        Spans.OpenSpan span =
                headers.values().containsKey(Headers.TRACE_PARENT)
                        ? span(step, name, headers, headers.correlationId().orElse(""))
                        : null;
        if (span == null) {
            return headers;
        }
        span.end("");
        return span.context().onto(headers);
    }
}
