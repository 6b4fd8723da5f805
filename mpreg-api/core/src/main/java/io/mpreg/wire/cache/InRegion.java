package io.mpreg.wire.cache;

import io.mpreg.api.Correlation;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Operation;
import java.util.Map;
import java.util.Optional;

/**
 * A request to a cache region, with the fields that all such requests share.
 *
 * @param headers the caller's trace context
 * @param <Q> the other fields
 */
public record InRegion<Q>(
        String region, Map<String, String> headers, Optional<String> correlationId, Q request) {

    /** Creates a request with the trace context and the correlation id of the calling thread. */
    public static <Q> InRegion<Q> of(String region, Q request) {
        return new InRegion<>(
                region,
                TraceContext.current().map(TraceContext::fields).orElse(Map.of()),
                Correlation.current(),
                request);
    }

    /** Declares an operation on a region by the forms of its own fields. */
    static <Q, R> Operation<InRegion<Q>, Correlated<R>> operation(
            String name, Form<Q> request, Form<R> reply) {
        return Operation.of(name, form(request), Correlated.form(reply, reply.names()));
    }

    @SuppressWarnings("unchecked") // a class literal has no type argument
    static <Q> Form<InRegion<Q>> form(Form<Q> request) {
        return (Form<InRegion<Q>>)
                (Form<?>)
                        Form.builder(InRegion.class)
                                .omitPreset("headers")
                                .inline("request", request)
                                .build();
    }
}
