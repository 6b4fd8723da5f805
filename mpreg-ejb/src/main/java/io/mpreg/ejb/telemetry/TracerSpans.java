package io.mpreg.ejb.telemetry;

import io.mpreg.api.monitor.TraceContext;
import io.mpreg.engine.monitor.Spans;
import io.mpreg.engine.time.Clock;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The node's spans in an OpenTelemetry tracer, named by the semantic conventions for messaging and
 * RPC.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TracerSpans implements Spans {

    private static final TextMapGetter<TraceContext> FIELDS =
            new TextMapGetter<>() {
                @Override
                public Iterable<String> keys(TraceContext trace) {
                    return trace.fields().keySet();
                }

                @Override
                public @Nullable String get(@Nullable TraceContext trace, String key) {
                    return trace == null ? null : trace.fields().get(key);
                }
            };

    private final Tracer tracer;
    private final String node;
    private final Clock clock = Clock.system();

    TracerSpans(Tracer tracer, String node) {
        this.tracer = tracer;
        this.node = node;
    }

    @Override
    public OpenSpan start(
            Step step, String name, TraceContext parent, String correlationId, long elapsedNanos) {
        String operation = step.name().toLowerCase(Locale.ROOT);
        // Topics often contain ids, and the names of spans must be few.
        SpanBuilder builder =
                switch (step) {
                    case PUBLISH -> messaging(operation, operation, name, SpanKind.PRODUCER);
                    case DELIVER -> messaging(operation, operation, name, SpanKind.CONSUMER);
                    case SEND ->
                            messaging(operation + " " + name, operation, name, SpanKind.PRODUCER);
                    case PROCESS ->
                            messaging(operation + " " + name, operation, name, SpanKind.CONSUMER);
                    case CALL -> rpc("", name, SpanKind.CLIENT);
                    case NAMED_CALL -> rpc("call ", name, SpanKind.CLIENT);
                    case EXECUTE -> rpc("", name, SpanKind.SERVER);
                    case NAMED_EXECUTE -> rpc("execute ", name, SpanKind.SERVER);
                    case CACHE -> tracer.spanBuilder(name);
                };
        builder.setParent(
                        W3CTraceContextPropagator.getInstance()
                                .extract(Context.root(), parent, FIELDS))
                .setAttribute("mpreg.node", node);
        if (!correlationId.isEmpty()) {
            builder.setAttribute("mpreg.correlation_id", correlationId);
        }
        if (elapsedNanos > 0) {
            builder.setStartTimestamp(
                    Instant.ofEpochMilli(clock.millis()).minusNanos(elapsedNanos));
        }
        return new Started(builder.startSpan(), parent);
    }

    private SpanBuilder messaging(
            String title, String operation, String destination, SpanKind kind) {
        return tracer.spanBuilder(title)
                .setSpanKind(kind)
                .setAttribute("messaging.system", "mpreg")
                .setAttribute("messaging.operation.name", operation)
                .setAttribute(
                        "messaging.operation.type", kind == SpanKind.PRODUCER ? "send" : "process")
                .setAttribute("messaging.destination.name", destination);
    }

    private SpanBuilder rpc(String verb, String function, SpanKind kind) {
        return tracer.spanBuilder(verb + function)
                .setSpanKind(kind)
                .setAttribute("rpc.system.name", "mpreg")
                // The same, for backends that follow earlier conventions.
                .setAttribute("rpc.system", "mpreg")
                .setAttribute("rpc.method", function);
    }

    private record Started(Span span, TraceContext parent) implements OpenSpan {

        /* A span that is not exported must not become a parent. */
        @Override
        public TraceContext context() {
            return span.getSpanContext().isSampled()
                    ? new TraceContext(
                            "00-"
                                    + span.getSpanContext().getTraceId()
                                    + "-"
                                    + span.getSpanContext().getSpanId()
                                    + "-01",
                            parent.tracestate())
                    : parent;
        }

        @Override
        public void end(String error) {
            if (!error.isEmpty()) {
                span.setStatus(StatusCode.ERROR).setAttribute("error.type", error);
            }
            span.end();
        }
    }
}
