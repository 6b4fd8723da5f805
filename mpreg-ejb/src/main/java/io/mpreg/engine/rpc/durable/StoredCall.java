package io.mpreg.engine.rpc.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.run.RequestIdentity;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.rpc.CallReader;
import io.mpreg.wire.rpc.CallWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a durable request.
 *
 * @param request the request with its ids assigned and its arguments encoded
 * @param caller the submitter
 * @param since the time of acceptance, in milliseconds since the epoch
 * @param digest the SHA-256 of the commands
 * @param publication the publication of its single command's value
 * @param payload the encoding of the other components
 */
record StoredCall(
        RpcRequest request,
        Caller caller,
        long since,
        String digest,
        Optional<ResultPublication> publication,
        Payload payload) {

    private static final Form<ResultPublication> PUBLICATION =
            Form.builder(ResultPublication.class)
                    .required("topic")
                    .preset("guarantee", Guarantee.AT_LEAST_ONCE)
                    .rename("by", "caller")
                    .build();

    static StoredCall of(
            RpcRequest request,
            RequestIdentity identity,
            ClientContext by,
            long now,
            Optional<ResultPublication> publication) {
        Map<String, @Nullable Object> object =
                new CallWriter(by.codec())
                        .of(
                                request.requestId(identity.requestId())
                                        .correlationId(identity.correlationId())
                                        .delivery(Guarantee.FIRE_AND_FORGET));
        object.put("digest", Sha256.hex(Json.write(object.get("commands"))));
        object.put("since", now);
        object.put("caller", Caller.FORM.json(by.caller()));
        publication.ifPresent(to -> object.put("publish", PUBLICATION.json(to)));
        return read(Payload.json(Json.write(object)));
    }

    /**
     * Decodes a stored request.
     *
     * @throws MpregException {@link ErrorCode#PROTOCOL} if the payload is not a request
     */
    static StoredCall read(Payload payload) {
        Fields object;
        try {
            object =
                    Fields.of(
                            payload.isJson()
                                    ? Json.message(payload.bytes(), CallWriter.ARGUMENTS)
                                    : null);
        } catch (JsonException e) {
            throw MpregException.of(
                    ErrorCode.PROTOCOL,
                    "the request cannot be read: " + e.getMessage(),
                    Map.of(),
                    e);
        }
        return new StoredCall(
                CallReader.request(object),
                Caller.FORM.read(object, "caller"),
                object.whole("since"),
                object.text("digest"),
                PUBLICATION.optional().read(object, "publish"),
                payload);
    }

    /** Returns a copy without arguments, to hold in memory while the queue has the full request. */
    StoredCall outline() {
        List<Command> commands =
                request.commands().stream()
                        .map(command -> Command.of(command.name(), command.function()))
                        .toList();
        return new StoredCall(
                RpcRequest.of(commands).requestId(requestId()).correlationId(correlationId()),
                caller,
                since,
                digest,
                publication,
                Payload.NULL);
    }

    String requestId() {
        return request.requestId().orElseThrow();
    }

    String correlationId() {
        return request.correlationId().orElse("");
    }
}
