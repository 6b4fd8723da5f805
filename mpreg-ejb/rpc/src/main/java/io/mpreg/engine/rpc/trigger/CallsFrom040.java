package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.engine.rpc.provider.AttemptEnd;
import io.mpreg.engine.rpc.provider.Invocation;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.concurrent.CompletableFuture;

/**
 * The calls by topic that 0.4.0 has stored as workflows, at a provider that retries. A workflow
 * would give such a call one try, so the provider moves it into the function's queue instead of
 * running it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CallsFrom040 {
    private final TopicTriggers triggers;
    private final String function;
    private final QueueInlet inlet;

    CallsFrom040(TopicTriggers triggers, FunctionSpec spec) {
        this.triggers = triggers;
        this.function = spec.name();
        this.inlet = new QueueInlet(triggers, spec);
    }

    /** Takes over the attempt of such a workflow, and returns false for any other. */
    boolean take(Attempt attempt) {
        Invocation call = attempt.invocation();
        if (call.queued() || !TriggeredCalls.isId(call.requestId(), function)) {
            return false;
        }
        CompletableFuture.completedFuture(call)
                .thenCompose(
                        stored ->
                                inlet.add(triggers.queue(function).orElseThrow(), message(stored)))
                .whenComplete(
                        (moved, failure) -> {
                            if (failure == null) {
                                // The workflow publishes no null, so the only result is that of the
                                // queued call.
                                attempt.end(new AttemptEnd.Returned(Payload.NULL));
                            } else {
                                MpregException why = OpenRequest.failure(failure);
                                triggers.warnOfNoQueue(function, why);
                                attempt.end(
                                        new AttemptEnd.Lost(
                                                String.valueOf(why.getMessage()), false));
                            }
                        });
        return true;
    }

    /* EXACTLY_ONCE, because a workflow repeats an attempt whose end it has not stored. */
    private UnifiedMessage message(Invocation call) {
        Headers headers =
                PrincipalHeader.of(
                        new Caller("", call.principal(), call.roles(), Caller.Origin.REMOTE),
                        CircleGuard.ofMessage(call.headers().without(TriggeredCalls.EXPIRES)));
        return new UnifiedMessage(
                TriggeredCalls.message(call.requestId(), function).orElseThrow(),
                TopicName.of(FunctionQueue.NO_TOPIC),
                MessageKind.PUBSUB,
                Guarantee.EXACTLY_ONCE,
                call.priority(),
                call.args().get(0),
                headers.with(Headers.CORRELATION_ID, call.correlationId()),
                Provenance.local(MpregSystem.PUBSUB, triggers.host.node().cluster()),
                triggers.host.platform().clock().millis(),
                call.headers()
                        .get(TriggeredCalls.EXPIRES)
                        .map(CallsFrom040::expiry)
                        .orElse(UnifiedMessage.NO_DEADLINE));
    }

    private static long expiry(String header) {
        try {
            return Deadlines.millis(Instant.parse(header));
        } catch (DateTimeParseException e) {
            // The header is the publisher's own, so the message has no time to live.
            return UnifiedMessage.NO_DEADLINE;
        }
    }
}
