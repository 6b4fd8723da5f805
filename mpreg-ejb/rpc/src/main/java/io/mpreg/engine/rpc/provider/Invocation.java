package io.mpreg.engine.rpc.provider;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.wire.rpc.StepTry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The input of a function call, shared by all attempts of a command.
 *
 * @param requestId the request's id
 * @param command the command's name
 * @param function the function's name
 * @param correlationId the request's correlation id
 * @param principal the authenticated caller; empty if anonymous
 * @param roles the caller's roles
 * @param repeatable whether the caller chose the request id, so that the key can recur
 * @param acceptsCached whether a cached result may answer the call
 * @param args the positional arguments
 * @param kwargs the named arguments
 * @param priority the rank among waiting calls
 * @param deadline the time of the timeout, in nanoseconds of the monotonic clock
 * @param headers the request's headers
 * @param measured whether the provider reports a {@link Measurement}
 * @param step whether it is the try of a workflow, whose time begins when its function does
 * @param queued whether it is a try from the function's queue, which counts as a step too
 * @param terms those of a workflow's try; empty for other calls
 */
public record Invocation(
        String requestId,
        String command,
        String function,
        String correlationId,
        String principal,
        Set<String> roles,
        boolean repeatable,
        boolean acceptsCached,
        List<Payload> args,
        Map<String, Payload> kwargs,
        Priority priority,
        long deadline,
        Headers headers,
        boolean measured,
        boolean step,
        boolean queued,
        Optional<StepTry> terms) {

    /** Returns whether it asks for the outcome of a step, and must not run the function. */
    public boolean isInquiry() {
        return terms.isPresent() && terms.get().isInquiry();
    }

    /** Returns the idempotency key, which is the same for all attempts of a command. */
    public String key() {
        return requestId + ":" + command;
    }

    /** Returns this invocation with another deadline. */
    public Invocation until(long time) {
        return new Invocation(
                requestId,
                command,
                function,
                correlationId,
                principal,
                roles,
                repeatable,
                acceptsCached,
                args,
                kwargs,
                priority,
                time,
                headers,
                measured,
                step,
                queued,
                terms);
    }
}
