package io.mpreg.wire.rpc;

import io.mpreg.api.Headers;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.wire.trace.CarriedHeaders;
import io.mpreg.wire.trace.CarriedValues;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The correlation of a running function, with the headers that its messages inherit.
 *
 * @param correlationId the id, which is also the text of this object
 * @param headers the headers of the invocation
 */
public record CallScope(String correlationId, Headers headers) {

    private static final List<String> INHERITED = List.of(Headers.TRACE_PARENT, Headers.CHAIN);

    /** Returns the argument of {@link io.mpreg.api.Correlation#enter} for an invocation. */
    public static @Nullable Object of(String correlationId, Headers headers) {
        return headers.values().isEmpty()
                ? correlationId
                : TraceScope.ofMessage(new CallScope(correlationId, headers), headers);
    }

    /** Adds the calling thread's trace context to a request that has none. */
    public static RpcRequest traced(RpcRequest request) {
        Optional<TraceContext> trace = TraceContext.current();
        return trace.isEmpty() || request.headers().values().containsKey(Headers.TRACE_PARENT)
                ? request
                : request.headers(trace.get().onto(request.headers()));
    }

    /** Adds the carried values that the calling thread passes on to a request. */
    @SuppressWarnings("ReferenceEquality") // unchanged headers are the same object
    public static RpcRequest carrying(RpcRequest request) {
        Headers headers = CarriedHeaders.ofThread(request.headers());
        return headers == request.headers() ? request : request.headers(headers);
    }

    /**
     * Returns the headers that a function sees. A function with topics begins a chain if there is
     * none, so the first call of a chain carries no header.
     */
    public static Headers seenBy(FunctionSpec function, Headers sent) {
        if (function.topics().isEmpty() || sent.values().containsKey(Headers.CHAIN)) {
            return sent;
        }
        return sent.values().isEmpty()
                ? Headers.of(Headers.CHAIN, function.name())
                : sent.with(Headers.CHAIN, function.name());
    }

    /**
     * Adds the trace context, the chain and the carried values of a cause to the headers of its
     * effect, unless those have their own.
     */
    public static Headers inherit(Headers cause, Headers effect) {
        return CarriedHeaders.with(
                inheritTraceAndChain(cause, effect), CarriedValues.in(cause.values()));
    }

    /** Works like {@link #inherit}, but leaves the carried values out. */
    public static Headers inheritTraceAndChain(Headers cause, Headers effect) {
        if (cause.values().isEmpty()) {
            return effect;
        }
        String state = cause.values().get(TraceContext.TRACE_STATE);
        Headers all =
                state == null || effect.values().containsKey(Headers.TRACE_PARENT)
                        ? effect
                        : effect.with(TraceContext.TRACE_STATE, state);
        for (String name : INHERITED) {
            String value = cause.values().get(name);
            if (value != null && !all.values().containsKey(name)) {
                all = all.with(name, value);
            }
        }
        return all;
    }

    @Override
    public String toString() {
        return correlationId;
    }
}
