package io.mpreg.engine.admin.resource;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.LaterAnswer;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.name.TopicGrammar;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The call of one function. */
final class FunctionResource {
    private static final String OP = "rpc.call";
    private static final String COMMAND = "call";

    private FunctionResource() {}

    static Row call(Inquiry in) {
        CompletableFuture<SessionRpc.Answer> running =
                IdempotencyKey.as("requestId", in)
                        .perform(OP, fields -> in.client().rpc().ask(request(fields)));
        return LaterAnswer.of(in, OP, running, FunctionResource::body);
    }

    /* An argument that is a payload is never taken for a reference. */
    private static RpcRequest request(Fields fields) {
        String function = fields.text("function");
        fields.validate("function", () -> TopicGrammar.checkTopic(function));
        Command command =
                Command.of(
                                COMMAND,
                                function,
                                fields.items("args").stream().map(Payloads::fromFrame).toArray())
                        .kwargs(fields.object("kwargs").<@Nullable Object>each(Payloads::fromFrame))
                        .version(fields.text("version", ""));
        Headers headers = fields.headers();
        RpcRequest request =
                RpcRequest.of(command)
                        .headers(
                                TraceContext.in(headers.values())
                                        .or(() -> TraceContext.in(fields.fields()))
                                        .map(trace -> trace.onto(headers))
                                        .orElse(headers));
        request = fields.optionalText("requestId").map(request::requestId).orElse(request);
        request = fields.correlationId().map(request::correlationId).orElse(request);
        return fields.timeout("timeoutMs").map(request::timeout).orElse(request);
    }

    private static Row body(SessionRpc.Answer answer) {
        RpcResult result = answer.result();
        try {
            return new Row()
                    .with("value", Payloads.toFrame(result.result(COMMAND).payload()))
                    .with("requestId", result.requestId())
                    .with("correlationId", result.correlationId());
        } catch (MpregException failure) {
            Row details = new Row().with("requestId", result.requestId());
            details.withFrom(failure.details(), "node", "errorType", "refusal");
            throw MpregException.of(
                    failure.code(),
                    String.valueOf(failure.getMessage()),
                    details.with(
                            RestResponse.STATUS_DETAIL,
                            answer.unreadable() ? Optional.of(400) : status(failure)));
        }
    }

    private static Optional<Integer> status(MpregException failure) {

        if (Boolean.TRUE.equals(failure.details().get("refusal"))) {
            return Optional.of(422);
        }
        return switch (failure.code()) {
            case UNKNOWN_FUNCTION -> Optional.of(404);
            case PROVIDER_UNREACHABLE, CANCELLED -> Optional.of(503);
            case CALL_TIMED_OUT -> Optional.of(504);
            default -> Optional.empty();
        };
    }
}
