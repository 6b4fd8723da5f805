package io.mpreg.api;

import io.mpreg.api.monitor.TraceContext;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.trace.ThreadScope;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The correlation id of the calling thread. MPREG sets it while a listener, consumer or function
 * runs. Messages and requests sent on that thread inherit it unless they have their own, so one
 * timeline shows all effects of one action.
 *
 * <p>Other threads do not inherit the id. Pass it on explicitly:
 *
 * <pre>{@code
 * String id = Correlation.current().orElseThrow();
 * executor.execute(() -> Correlation.run(id, () -> mpreg.topics().publish("orders.checked", order)));
 * }</pre>
 *
 * <p><b>Threads.</b> Each thread has its own id.
 *
 * @since 0.2
 */
public final class Correlation {

    private static final int MAX_LENGTH = 256;

    private Correlation() {}

    /*
     * Returns the id as text, or null if nodes would refuse it. Messages from an earlier version may have such ids.
     */
    private static @Nullable String text(@Nullable Object id) {
        String text = id == null ? "" : id.toString();
        return text.isBlank() || text.length() > MAX_LENGTH ? null : text;
    }

    /** Returns the correlation id of the calling thread, if it has one. */
    public static Optional<String> current() {
        return Optional.ofNullable(text(ThreadScope.current()));
    }

    /** Runs an action under a correlation id. */
    public static void run(String correlationId, Runnable action) {
        Object before = enter(inCurrentTrace(correlationId));
        try {
            action.run();
        } finally {
            leave(before);
        }
    }

    /** Runs an action under a correlation id, and returns its result. */
    public static <T> T call(String correlationId, Supplier<T> action) {
        Object before = enter(inCurrentTrace(correlationId));
        try {
            return action.get();
        } finally {
            leave(before);
        }
    }

    /**
     * Sets the correlation id of the calling thread without allocating. This is for code that
     * dispatches to listeners and functions; applications use {@link #run}.
     *
     * @param correlationId an object whose {@code toString}, called on demand, is the id; null for
     *     none
     * @return the previous value, to be passed to {@link #leave}
     */
    public static @Nullable Object enter(@Nullable Object correlationId) {
        return ThreadScope.enter(correlationId);
    }

    /**
     * Returns the thread's correlation id, trace context and the carried values that it only passes
     * on, for {@link #enter} on another thread.
     *
     * @since 0.2
     */
    public static @Nullable Object capture() {
        return ThreadScope.current();
    }

    private static @Nullable Object inCurrentTrace(String correlationId) {
        Objects.requireNonNull(correlationId, "correlationId");
        Object current = capture();
        Object id = ThreadScope.carrying(correlationId, ThreadScope.carried(current));
        return current instanceof ThreadScope.Traced scope
                ? TraceScope.of(id, TraceScope.current(scope))
                : id;
    }

    /**
     * Clears the id of this thread before a series of {@link #enter} calls, and makes those calls
     * cheaper.
     *
     * @return the previous id, to be passed to {@link #leave} after the series
     */
    public static @Nullable Object enterBatch() {
        return ThreadScope.enterBatch();
    }

    /** Restores the value that {@link #enter} returned. */
    public static void leave(@Nullable Object before) {
        ThreadScope.leave(before);
    }

    /**
     * Returns the headers with the thread's correlation id and trace context added, unless they
     * have their own.
     */
    public static Headers onto(Headers given) {
        Object id = ThreadScope.current();
        TraceContext trace = TraceScope.current(id);
        Headers headers =
                trace == null || given.values().containsKey(Headers.TRACE_PARENT)
                        ? given
                        : trace.onto(given);
        return withId(
                ThreadScope.correlation(id) instanceof CallScope call
                        ? CallScope.inheritTraceAndChain(call.headers(), headers)
                        : headers,
                id);
    }

    private static Headers withId(Headers headers, @Nullable Object id) {
        if (id == null || headers.values().containsKey(Headers.CORRELATION_ID)) {
            return headers;
        }
        String text = text(id);
        return text == null ? headers : headers.with(Headers.CORRELATION_ID, text);
    }
}
