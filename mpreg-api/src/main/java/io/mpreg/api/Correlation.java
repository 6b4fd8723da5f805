package io.mpreg.api;

import io.mpreg.api.monitor.TraceContext;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.wire.rpc.CallScope;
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
 * @since 0.1
 */
public final class Correlation {

    /*
     * A one-element array, so that reading and replacing the id take one thread-local look-up.
     */
    private static final ThreadLocal<@Nullable Object[]> CURRENT =
            ThreadLocal.withInitial(() -> new Object[1]);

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
        return Optional.ofNullable(text(CURRENT.get()[0]));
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
        @Nullable Object[] current = CURRENT.get();
        Object before = current[0];
        current[0] = correlationId;
        return correlationId instanceof TraceScope scope ? scope.activate(before) : before;
    }

    /**
     * Returns the thread's correlation id and trace context, for {@link #enter} on another thread.
     *
     * @since 0.1
     */
    public static @Nullable Object capture() {
        return CURRENT.get()[0];
    }

    private static @Nullable Object inCurrentTrace(String correlationId) {
        Objects.requireNonNull(correlationId, "correlationId");
        return capture() instanceof TraceScope scope
                ? TraceScope.of(correlationId, TraceScope.current(scope))
                : correlationId;
    }

    /**
     * Clears the id of this thread before a series of {@link #enter} calls, and makes those calls
     * cheaper.
     *
     * @return the previous id, to be passed to {@link #leave} after the series
     */
    public static @Nullable Object enterBatch() {
        Object before = CURRENT.get()[0];
        // A store into a new array skips the memory fence of the garbage collector's write barrier.
        CURRENT.set(new Object[1]);
        return before;
    }

    /** Restores the value that {@link #enter} returned. */
    public static void leave(@Nullable Object before) {
        CURRENT.get()[0] = TraceScope.deactivate(before);
    }

    /**
     * Returns the headers with the thread's correlation id and trace context added, unless they
     * have their own.
     */
    public static Headers onto(Headers given) {
        Object id = CURRENT.get()[0];
        TraceContext trace = TraceScope.current(id);
        Headers headers =
                trace == null || given.values().containsKey(Headers.TRACE_PARENT)
                        ? given
                        : trace.onto(given);
        return withId(
                TraceScope.withoutTrace(id) instanceof CallScope call
                        ? CallScope.inherit(call.headers(), headers)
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
