package io.mpreg.wire.trace;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * OpenTelemetry's current span. It is reached by reflection, because the API jar depends on the JDK
 * alone. Without OpenTelemetry there is never a span.
 */
final class CurrentSpan {

    private static final @Nullable CurrentSpan API = find();

    /** A constant, so that a send without a span costs one thread-local look-up. */
    private static final @Nullable MethodHandle HAS_SPAN = API == null ? null : API.hasSpan;

    private final Method current;
    private final Method spanContext;
    private final MethodHandle hasSpan;
    private final Method traceId;
    private final Method spanId;
    private final Method isSampled;
    private final Method traceState;
    private final Method forEach;
    private final Method flags;
    private final Method stateBuilder;
    private final Method put;
    private final Method build;
    private final Method remoteParent;
    private final Method wrap;
    private final Method makeCurrent;

    private CurrentSpan() throws ReflectiveOperationException {
        Class<?> span = type("Span");
        Class<?> context = type("SpanContext");
        current = span.getMethod("current");
        spanContext = span.getMethod("getSpanContext");
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        hasSpan =
                MethodHandles.filterReturnValue(
                        MethodHandles.filterReturnValue(
                                lookup.unreflect(current), lookup.unreflect(spanContext)),
                        lookup.unreflect(context.getMethod("isValid")));
        traceId = context.getMethod("getTraceId");
        spanId = context.getMethod("getSpanId");
        isSampled = context.getMethod("isSampled");
        traceState = context.getMethod("getTraceState");
        forEach = type("TraceState").getMethod("forEach", BiConsumer.class);
        flags = type("TraceFlags").getMethod("fromHex", CharSequence.class, int.class);
        stateBuilder = type("TraceState").getMethod("builder");
        put = type("TraceStateBuilder").getMethod("put", String.class, String.class);
        build = type("TraceStateBuilder").getMethod("build");
        remoteParent =
                context.getMethod(
                        "createFromRemoteParent",
                        String.class,
                        String.class,
                        type("TraceFlags"),
                        type("TraceState"));
        wrap = span.getMethod("wrap", context);
        makeCurrent = span.getMethod("makeCurrent");
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName("io.opentelemetry.api.trace." + name);
    }

    private static @Nullable CurrentSpan find() {
        try {
            return new CurrentSpan();
        } catch (ReflectiveOperationException | LinkageError absent) {
            return null;
        }
    }

    /** Returns the context of the current span; null if there is none. */
    static @Nullable Trace context(BiFunction<String, String, Trace> ofSpan) {
        try {
            return API != null && HAS_SPAN != null && (boolean) HAS_SPAN.invokeExact()
                    ? API.read(ofSpan)
                    : null;
        } catch (Throwable e) {
            failed(e);
            return null;
        }
    }

    /**
     * Makes a context current, and returns the argument for {@link #restore}; null if nothing has
     * changed.
     */
    static @Nullable AutoCloseable set(Trace trace) {
        return API == null ? null : API.write(trace);
    }

    static void restore(AutoCloseable scope) {
        try {
            scope.close();
        } catch (Exception e) {
            failed(e);
        }
    }

    private Trace read(BiFunction<String, String, Trace> ofSpan)
            throws ReflectiveOperationException {
        Object context = spanContext.invoke(current.invoke(null));

        List<String> state = new ArrayList<>();
        BiConsumer<String, String> entries = (key, value) -> state.add(key + "=" + value);
        forEach.invoke(traceState.invoke(context), entries);
        return ofSpan.apply(
                "00-"
                        + traceId.invoke(context)
                        + "-"
                        + spanId.invoke(context)
                        + ((Boolean) isSampled.invoke(context) ? "-01" : "-00"),
                String.join(",", state));
    }

    private @Nullable AutoCloseable write(Trace trace) {
        try {
            Object state = stateBuilder.invoke(null);
            String[] entries = trace.tracestate().split(",", -1);
            // The builder puts each entry in front of the earlier ones.
            for (int i = entries.length - 1; i >= 0; i--) {
                String[] entry = entries[i].strip().split("=", 2);
                if (entry.length == 2) {
                    put.invoke(state, entry[0], entry[1]);
                }
            }
            String[] parts = trace.traceparent().split("-", -1);
            Object context =
                    remoteParent.invoke(
                            null,
                            parts[1],
                            parts[2],
                            flags.invoke(null, parts[3], 0),
                            build.invoke(state));
            return (AutoCloseable) makeCurrent.invoke(wrap.invoke(null, context));
        } catch (ReflectiveOperationException e) {
            failed(e);
            return null;
        }
    }

    /* A broken tracer must not stop messages. */
    private static void failed(Throwable e) {
        System.getLogger(CurrentSpan.class.getName())
                .log(
                        System.Logger.Level.DEBUG,
                        "OpenTelemetry's current span is not accessible",
                        e);
    }
}
