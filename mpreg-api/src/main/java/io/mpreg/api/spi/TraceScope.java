package io.mpreg.api.spi;

import io.mpreg.api.Headers;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.wire.trace.ThreadScope;
import org.jspecify.annotations.Nullable;

/**
 * The values for {@link io.mpreg.api.Correlation#enter} that hold a correlation id together with a
 * trace context. They are for code that dispatches to listeners and functions; applications use
 * {@link TraceContext}.
 *
 * <p><b>Threads.</b> The values are immutable.
 *
 * @since 0.1
 */
public final class TraceScope {

    private TraceScope() {}

    /** Returns a scope, or the correlation id itself if there is no context. */
    public static @Nullable Object of(@Nullable Object correlation, @Nullable TraceContext trace) {
        return trace == null ? correlation : new ThreadScope.Traced(correlation, trace);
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
        return (TraceContext) ThreadScope.trace(value, TraceContext::new);
    }
}
