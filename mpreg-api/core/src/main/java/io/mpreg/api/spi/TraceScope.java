package io.mpreg.api.spi;

import io.mpreg.api.Headers;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.wire.trace.CarriedHeaders;
import io.mpreg.wire.trace.CarriedValues;
import io.mpreg.wire.trace.ThreadScope;
import org.jspecify.annotations.Nullable;

/**
 * A correlation id together with a trace context, as a value for {@link
 * io.mpreg.api.Correlation#enter}. It is for code that dispatches to listeners and functions;
 * applications use {@link TraceContext}.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @since 0.2
 */
public final class TraceScope extends ThreadScope.Traced {

    private TraceScope(@Nullable Object correlation, TraceContext trace) {
        super(correlation, trace);
    }

    /** Returns the correlation inside a scope, or any other value itself. */
    public static @Nullable Object withoutTrace(@Nullable Object value) {
        return ThreadScope.withoutTrace(value);
    }

    /** Returns a scope, or the correlation id itself if there is no context. */
    public static @Nullable Object of(@Nullable Object correlation, @Nullable TraceContext trace) {
        return trace == null ? correlation : new TraceScope(correlation, trace);
    }

    /**
     * Returns the scope of a message, or the correlation id itself if the message has neither a
     * context nor carried values.
     */
    public static @Nullable Object ofMessage(@Nullable Object correlation, Headers headers) {
        return headers.values().isEmpty()
                ? correlation
                : of(
                        ThreadScope.carrying(correlation, CarriedValues.in(headers.values())),
                        TraceContext.in(headers.values()).orElse(null));
    }

    /**
     * Adds the carried values of the message or call that the calling thread handles.
     *
     * @since 0.6
     */
    public static Headers passOn(Headers given) {
        return CarriedHeaders.ofThread(given);
    }

    /** Returns the context of OpenTelemetry's current span, or else that of the thread's value. */
    public static @Nullable TraceContext current(@Nullable Object value) {
        return (TraceContext) ThreadScope.trace(value, TraceContext::new);
    }

    /**
     * Makes the context OpenTelemetry's current span, and returns the argument for {@link
     * #deactivate}.
     */
    public @Nullable Object activate(@Nullable Object before) {
        return ThreadScope.replaceSpan(this, before);
    }

    /** Undoes {@link #activate}, and returns the value that was passed to it. */
    public static @Nullable Object deactivate(@Nullable Object activated) {
        return ThreadScope.restoreSpan(activated);
    }

    /** Returns the correlation id; empty if there is none. */
    @Override
    public String toString() {
        return super.toString();
    }
}
