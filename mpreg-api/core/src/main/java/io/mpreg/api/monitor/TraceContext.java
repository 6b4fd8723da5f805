package io.mpreg.api.monitor;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.trace.ThreadScope;
import io.mpreg.wire.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A W3C trace context. While a listener, consumer or function runs, its thread has the context of
 * the message or call, and everything sent on that thread inherits it. With OpenTelemetry on the
 * class path, the current span is inherited too.
 *
 * <pre>{@code
 * new TraceContext(request.getHeader("traceparent"), "").run(() -> mpreg.rpc().execute(calls));
 * }</pre>
 *
 * @param traceparent the value of the header {@code traceparent}; it is converted to lower case
 * @param tracestate the value of the header {@code tracestate}; empty if there is none. One of more
 *     than 512 characters loses its entries of more than 128 characters, and then its last ones,
 *     until it fits
 * @since 0.2
 */
public record TraceContext(String traceparent, String tracestate) implements Trace {

    /** The header with the vendors' part of a context. */
    public static final String TRACE_STATE = "tracestate";

    private static final int MAX_STATE = 512;
    private static final int LONG_ENTRY = 128;
    private static final Pattern FORM =
            Pattern.compile(
                    "(?!ff|00.{54})[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-[!-~]{1,200})?");

    /**
     * Validates a context.
     *
     * @throws MpregRequestException if {@code traceparent} is malformed
     */
    public TraceContext {
        traceparent = traceparent.strip().toLowerCase(Locale.ROOT);
        if (!FORM.matcher(traceparent).matches()) {
            throw MpregRequestException.field(
                    Headers.TRACE_PARENT,
                    "it must be 00-<32 hex digits>-<16 hex digits>-<2 hex digits>, with ids that are not zero");
        }
        tracestate = tracestate.length() > MAX_STATE ? shortened(tracestate) : tracestate;
    }

    private static String shortened(String state) {
        List<String> entries =
                Stream.of(state.split(","))
                        .map(String::strip)
                        .filter(entry -> !entry.isEmpty())
                        .collect(Collectors.toCollection(ArrayList::new));
        int excess = String.join(",", entries).length() - MAX_STATE;
        for (int limit : new int[] {LONG_ENTRY, 0}) {
            for (int i = entries.size() - 1; i >= 0 && excess > 0; i--) {
                if (entries.get(i).length() > limit) {
                    excess -= entries.remove(i).length() + 1;
                }
            }
        }
        return String.join(",", entries);
    }

    /**
     * Returns the context in headers or fields; empty if it is absent or malformed, as one in upper
     * case is.
     */
    public static Optional<TraceContext> in(Map<?, ?> headers) {
        return headers.get(Headers.TRACE_PARENT) instanceof String parent
                        && FORM.matcher(parent.strip()).matches()
                ? Optional.of(
                        new TraceContext(
                                parent,
                                headers.get(TRACE_STATE) instanceof String state ? state : ""))
                : Optional.empty();
    }

    /** Returns the context of the calling thread, if it has one. */
    public static Optional<TraceContext> current() {
        return Optional.ofNullable(
                (TraceContext) ThreadScope.trace(ThreadScope.current(), TraceContext::new));
    }

    /** Runs an action in this context. */
    public void run(Runnable action) {
        Object before = ThreadScope.enter(new ThreadScope.Traced(ThreadScope.current(), this));
        try {
            action.run();
        } finally {
            ThreadScope.leave(before);
        }
    }

    /** Returns this context as headers or fields. */
    public Map<String, String> fields() {
        return tracestate.isEmpty()
                ? Map.of(Headers.TRACE_PARENT, traceparent)
                : Map.of(Headers.TRACE_PARENT, traceparent, TRACE_STATE, tracestate);
    }

    /** Returns the headers with this context in place of their own. */
    public Headers onto(Headers headers) {
        Map<String, String> all = new HashMap<>(headers.values());
        all.remove(TRACE_STATE);
        all.putAll(fields());
        return new Headers(all);
    }
}
