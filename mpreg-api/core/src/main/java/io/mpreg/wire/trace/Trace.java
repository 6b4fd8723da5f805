package io.mpreg.wire.trace;

/** The two headers of a W3C trace context. The API's {@code TraceContext} is the implementation. */
public interface Trace {

    String traceparent();

    String tracestate();
}
