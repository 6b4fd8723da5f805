package io.mpreg.api.spi;

import io.mpreg.api.Headers;
import io.mpreg.api.monitor.TraceContext;
import org.jspecify.annotations.Nullable;

/**
 * A correlation id together with a trace context, as a value for {@link
 * io.mpreg.api.Correlation#enter}. It is for code that dispatches to listeners and functions;
 * applications use {@link TraceContext}.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @since 0.1
 */
public final class TraceScope {

    private final @Nullable Object correlation;
    private final TraceContext trace;

    /** The state that an active scope has replaced. */
    private record Replaced(@Nullable Object before, AutoCloseable span) {}

    private TraceScope(@Nullable Object correlation, TraceContext trace) {
        this.correlation = withoutTrace(correlation);
        this.trace = trace;
    }

    /** Returns the correlation inside a scope, or any other value itself. */
    public static @Nullable Object withoutTrace(@Nullable Object value) {
        return value instanceof TraceScope scope ? scope.correlation : value;
    }

    /** Returns a scope, or the correlation id itself if there is no context. */
    public static @Nullable Object of(@Nullable Object correlation, @Nullable TraceContext trace) {
        return trace == null ? correlation : new TraceScope(correlation, trace);
    }

    /**
     * Returns the scope of a message, or the correlation id itself if the message has no context.
     */
    public static @Nullable Object ofMessage(@Nullable Object correlation, Headers headers) {
        return headers.values().isEmpty()
                ? correlation
                : of(correlation, TraceContext.in(headers.values()).orElse(null));
    }

    /** Returns the context of OpenTelemetry's current span, or else that of the thread's value. */
    public static @Nullable TraceContext current(@Nullable Object value) {
        TraceContext span = CurrentSpan.context();
        return span == null && value instanceof TraceScope scope ? scope.trace : span;
    }

    /**
     * Makes the context OpenTelemetry's current span, and returns the argument for {@link
     * #deactivate}.
     */
    public @Nullable Object activate(@Nullable Object before) {
        AutoCloseable span = CurrentSpan.set(trace);
        return span == null ? before : new Replaced(before, span);
    }

    /** Undoes {@link #activate}, and returns the value that was passed to it. */
    public static @Nullable Object deactivate(@Nullable Object activated) {
        if (activated instanceof Replaced replaced) {
            CurrentSpan.restore(replaced.span());
            return replaced.before();
        }
        return activated;
    }

    /** Returns the correlation id; empty if there is none. */
    @Override
    public String toString() {
        return correlation == null ? "" : correlation.toString();
    }
}
