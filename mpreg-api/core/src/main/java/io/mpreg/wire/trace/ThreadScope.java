package io.mpreg.wire.trace;

import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The slot in which a thread keeps its scope. A scope is an object whose {@code toString} is the
 * correlation id, or null. Carried values may be around it, and a {@link Traced} around both.
 *
 * <p><b>Threads.</b> Each thread has its own slot.
 */
public final class ThreadScope {

    /* A one-element array, so that reading and replacing the scope take one thread-local look-up. */
    private static final ThreadLocal<@Nullable Object[]> SLOT =
            ThreadLocal.withInitial(() -> new Object[1]);

    private ThreadScope() {}

    /** A scope with a trace context, which replaces any that the correlation has. */
    public static class Traced {

        private final @Nullable Object correlation;
        private final Trace trace;

        public Traced(@Nullable Object correlation, Trace trace) {
            this.correlation = withoutTrace(correlation);
            this.trace = trace;
        }

        @Override
        public String toString() {
            return correlation == null ? "" : correlation.toString();
        }
    }

    /** A correlation with the values that the thread's sends pass on. */
    private record Carrying(@Nullable Object correlation, Map<String, String> values) {
        @Override
        public String toString() {
            return correlation == null ? "" : correlation.toString();
        }
    }

    /** The scope and the span that a traced scope has replaced. */
    private record Replaced(@Nullable Object before, AutoCloseable span) {}

    public static @Nullable Object current() {
        return SLOT.get()[0];
    }

    /**
     * Sets the scope, and makes its trace context OpenTelemetry's current span.
     *
     * @return the argument for {@link #leave}
     */
    public static @Nullable Object enter(@Nullable Object scope) {
        @Nullable Object[] slot = SLOT.get();
        Object before = slot[0];
        slot[0] = scope;
        return scope instanceof Traced traced ? replaceSpan(traced, before) : before;
    }

    /** Does only the part of {@link #enter} that sets the span. */
    public static @Nullable Object replaceSpan(Traced scope, @Nullable Object before) {
        AutoCloseable span = CurrentSpan.set(scope.trace);
        return span == null ? before : new Replaced(before, span);
    }

    /** Clears the scope before a series of {@link #enter} calls; returns the previous scope. */
    public static @Nullable Object enterBatch() {
        Object before = current();
        // A store into a new array skips the memory fence of the garbage collector's write barrier.
        SLOT.set(new Object[1]);
        return before;
    }

    /** Undoes {@link #enter}. */
    public static void leave(@Nullable Object entered) {
        SLOT.get()[0] = restoreSpan(entered);
    }

    /** Restores only the span that {@link #enter} has replaced; returns the previous scope. */
    public static @Nullable Object restoreSpan(@Nullable Object entered) {
        if (entered instanceof Replaced replaced) {
            CurrentSpan.restore(replaced.span);
            return replaced.before;
        }
        return entered;
    }

    /** Returns the correlation inside a traced scope, or any other scope itself. */
    public static @Nullable Object withoutTrace(@Nullable Object scope) {
        return scope instanceof Traced traced ? traced.correlation : scope;
    }

    /** Returns the correlation of a scope, without its trace context and its values. */
    public static @Nullable Object correlation(@Nullable Object scope) {
        Object inner = withoutTrace(scope);
        return inner instanceof Carrying carrying ? carrying.correlation : inner;
    }

    /** Returns the carried values of a scope. */
    public static Map<String, String> carried(@Nullable Object scope) {
        return withoutTrace(scope) instanceof Carrying carrying ? carrying.values : Map.of();
    }

    /** Returns a correlation with carried values; the same object if there are none. */
    public static @Nullable Object carrying(
            @Nullable Object correlation, Map<String, String> values) {
        return values.isEmpty() ? correlation : new Carrying(correlation, values);
    }

    /**
     * Replaces only the carried values of the thread's scope.
     *
     * @return the argument for {@link #leave}
     */
    public static @Nullable Object carry(Map<String, String> values) {
        @Nullable Object[] slot = SLOT.get();
        Object before = slot[0];
        Object inner = carrying(correlation(before), values);
        slot[0] = before instanceof Traced traced ? new Traced(inner, traced.trace) : inner;
        return before;
    }

    /**
     * Returns the context of OpenTelemetry's current span, or else that of a scope.
     *
     * @param ofSpan creates a context from the two headers of a span
     */
    public static @Nullable Trace trace(
            @Nullable Object scope, BiFunction<String, String, Trace> ofSpan) {
        Trace span = CurrentSpan.context(ofSpan);
        return span == null && scope instanceof Traced traced ? traced.trace : span;
    }
}
