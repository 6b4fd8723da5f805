package io.mpreg.engine.monitor;

import io.mpreg.api.Headers;
import io.mpreg.api.monitor.TraceContext;

/**
 * The port to a tracer. Only operations that carry a trace context get a span.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
@FunctionalInterface
public interface Spans {

    /** The operations that have spans. */
    enum Step {
        PUBLISH,
        DELIVER,
        SEND,
        PROCESS,
        CALL,
        EXECUTE,

        /** The same two steps with the names of 0.2.0, which begin with their verb. */
        NAMED_CALL,
        NAMED_EXECUTE,
        CACHE
    }

    /** The error of a step that has none with a code: its listener has thrown or rejected. */
    String REJECTED = "rejected";

    /** A span that has begun. */
    interface OpenSpan {

        /** Returns the context for the span's children. */
        TraceContext context();

        /**
         * Ends the span, with the code of its error or {@link #REJECTED}; empty after a success.
         */
        void end(String error);
    }

    /**
     * Begins a span.
     *
     * @param name the topic, queue, function or cache event
     * @param correlationId the operation's correlation id; empty if it has none yet
     * @param elapsedNanos the time since the operation began
     */
    OpenSpan start(
            Step step, String name, TraceContext parent, String correlationId, long elapsedNanos);

    /** Records a finished step of a message, if the message carries a context. */
    default void record(
            Step step, String name, Headers headers, long elapsedNanos, boolean success) {
        TraceContext.in(headers.values())
                .ifPresent(
                        parent ->
                                start(
                                                step,
                                                name,
                                                parent,
                                                headers.correlationId().orElse(""),
                                                elapsedNanos)
                                        .end(success ? "" : REJECTED));
    }
}
