package io.mpreg.wire.transaction;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Millis;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.rpc.RequestForm;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The encodings of a deferred operation. In a frame it is a JSON object. In storage it is a version
 * byte, two 32-bit lengths, that object without its payload, and the payload's bytes.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class DeferredForm {
    private static final byte VERSION = 1;
    private static final int PREFIX = 1 + 2 * Integer.BYTES;

    private DeferredForm() {}

    /** Returns the stored form. */
    public static byte[] encode(DeferredOperation operation) {
        Map<String, Object> fields = new LinkedHashMap<>();
        Payload payload = describe(operation, fields);
        unlessDefault(fields, "contentType", payload.contentType(), Payload.JSON);
        byte[] head = Json.write(fields);
        byte[] body = payload.bytes();
        return ByteBuffer.allocate(PREFIX + head.length + body.length)
                .put(VERSION)
                .putInt(head.length)
                .putInt(body.length)
                .put(head)
                .put(body)
                .array();
    }

    /** Reads the stored form. */
    public static DeferredOperation decode(byte[] bytes) {
        if (bytes.length < PREFIX) {
            throw unreadable("it has only " + bytes.length + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (in.get() != VERSION) {
            throw unreadable(
                    "it has format " + bytes[0] + "; use the version of MPREG that wrote it");
        }
        int head = in.getInt();
        int body = in.getInt();
        if (head < 0 || body < 0 || (long) head + body != in.remaining()) {
            throw unreadable("its length is wrong");
        }
        Fields fields = object(Arrays.copyOfRange(bytes, PREFIX, PREFIX + head));
        return read(
                fields,
                new Payload(
                        fields.text("contentType", Payload.JSON),
                        Arrays.copyOfRange(bytes, PREFIX + head, bytes.length)));
    }

    /** Returns the object for a frame. */
    public static Map<String, Object> toFrame(DeferredOperation operation) {
        Map<String, Object> fields = new LinkedHashMap<>();
        Payload payload = describe(operation, fields);
        fields.put("payload", Payloads.toFrame(payload));
        return fields;
    }

    /** Reads the object of a frame. */
    public static DeferredOperation fromFrame(Fields fields) {
        return read(fields, fields.payload("payload"));
    }

    /** Returns the request of a call, with raw JSON as its arguments, as if it came in a frame. */
    public static RpcRequest request(DeferredOperation.Call call) {
        return RequestForm.request(object(call.request().bytes())).requestId(call.requestId());
    }

    private static Fields object(byte[] json) {
        try {
            return new Fields(
                    Fields.of(Json.message(json, RequestForm.ARGUMENTS)).fields(),
                    Fields.Source.CLIENT);
        } catch (JsonException e) {
            throw unreadable(String.valueOf(e.getMessage()));
        }
    }

    private static MpregException unreadable(String reason) {
        return MpregRequestException.field("operation", "it cannot be read: " + reason);
    }

    /** Adds all fields except the payload, which it returns. */
    private static Payload describe(DeferredOperation operation, Map<String, Object> fields) {
        fields.put("operation", operation.id().toString());
        fields.put("kind", operation.kind().name());
        fields.put("target", operation.target());
        return switch (operation.kind()) {
            case PUBLISH ->
                    describe(
                            operation.id(),
                            ((DeferredOperation.Publish) operation).publication(),
                            fields);
            case SEND ->
                    describe(
                            operation.id(), ((DeferredOperation.Send) operation).message(), fields);
            case SEND_VIA -> {
                var routed = (DeferredOperation.SendVia) operation;
                if (routed.strategySet()) {
                    fields.put("strategy", routed.strategy().name());
                }
                yield describe(routed.id(), routed.message(), fields);
            }
            case INVALIDATE -> {
                var invalidation = (DeferredOperation.Invalidate) operation;
                fields.put("scope", invalidation.scope().name());
                fields.put("selector", invalidation.selector());
                invalidation.correlationId().ifPresent(id -> fields.put("correlationId", id));
                yield Payload.NULL;
            }
            case CALL -> ((DeferredOperation.Call) operation).request();
        };
    }

    private static Payload describe(Ulid id, Publication publication, Map<String, Object> fields) {
        publication
                .messageId()
                .filter(own -> !own.equals(id))
                .ifPresent(own -> fields.put("messageId", own.toString()));
        unlessDefault(fields, "headers", publication.headers().values(), Map.of());
        unlessDefault(
                fields,
                "guarantee",
                publication.guarantee().name(),
                Guarantee.FIRE_AND_FORGET.name());
        unlessDefault(fields, "priority", publication.priority().name(), Priority.NORMAL.name());
        unlessDefault(fields, "requiredAcks", publication.requiredAcks(), 1);
        publication.timeToLive().ifPresent(life -> fields.put("ttlMs", Millis.of(life)));
        return (Payload) Objects.requireNonNull(publication.payload());
    }

    private static Payload describe(Ulid id, QueueMessage message, Map<String, Object> fields) {
        message.messageId()
                .filter(own -> !own.equals(id))
                .ifPresent(own -> fields.put("messageId", own.toString()));
        unlessDefault(fields, "headers", message.headers().values(), Map.of());
        if (message.guaranteeSet()) {
            fields.put("guarantee", message.guarantee().name());
        }
        unlessDefault(fields, "priority", message.priority(), 0);
        unlessDefault(fields, "requiredAcks", message.requiredAcks(), 1);
        unlessDefault(fields, "delayMs", Millis.of(message.delay()), 0L);
        message.timeToLive().ifPresent(life -> fields.put("ttlMs", Millis.of(life)));
        message.topic().ifPresent(topic -> fields.put("topic", topic));
        message.dedupeId().ifPresent(key -> fields.put("dedupeId", key));
        message.orderingKey().ifPresent(key -> fields.put("orderingKey", key));
        unlessDefault(fields, "park", message.park(), false);
        message.deliverAt().ifPresent(time -> fields.put("deliverAt", time.toString()));
        return (Payload) Objects.requireNonNull(message.payload());
    }

    private static void unlessDefault(
            Map<String, Object> fields, String name, Object value, Object preset) {
        if (!value.equals(preset)) {
            fields.put(name, value);
        }
    }

    /** Reads an object whose payload is given apart. */
    public static DeferredOperation read(Fields fields, Payload payload) {
        Ulid id = fields.ulid("operation");
        String target = fields.text("target");
        DeferredOperation.Kind kind =
                fields.choice("kind", DeferredOperation.Kind.class)
                        .orElseThrow(() -> MpregRequestException.field("kind", "it is missing"));
        return switch (kind) {
            case PUBLISH -> new DeferredOperation.Publish(id, publication(target, fields, payload));
            case SEND -> new DeferredOperation.Send(id, target, message(fields, payload));
            case SEND_VIA ->
                    new DeferredOperation.SendVia(
                            id,
                            target,
                            message(fields, payload),
                            fields.choice("strategy", SendStrategy.class, SendStrategy.FANOUT_ALL),
                            fields.has("strategy"));
            case INVALIDATE ->
                    new DeferredOperation.Invalidate(
                            id,
                            target,
                            fields.choice(
                                    "scope",
                                    DeferredOperation.Scope.class,
                                    DeferredOperation.Scope.KEY),
                            fields.text("selector", ""),
                            fields.optionalText("correlationId"));
            case CALL -> new DeferredOperation.Call(id, target, payload);
        };
    }

    private static Publication publication(String topic, Fields fields, Payload payload) {
        return new Publication(
                topic,
                payload,
                headers(fields),
                fields.optionalText("messageId").map(Ulid::parse),
                fields.choice("guarantee", Guarantee.class, Guarantee.FIRE_AND_FORGET),
                fields.choice("priority", Priority.class, Priority.NORMAL),
                fields.optionalMillis("ttlMs"),
                requiredAcks(fields));
    }

    private static QueueMessage message(Fields fields, Payload payload) {
        return new QueueMessage(
                payload,
                fields.optionalText("topic"),
                headers(fields),
                fields.optionalText("messageId").map(Ulid::parse),
                fields.choice("guarantee", Guarantee.class, Guarantee.AT_LEAST_ONCE),
                fields.integer("priority"),
                fields.millis("delayMs"),
                fields.optionalMillis("ttlMs"),
                fields.optionalText("dedupeId"),
                fields.optionalText("orderingKey"),
                requiredAcks(fields),
                fields.has("deliverAt")
                        ? Optional.of(fields.instant("deliverAt"))
                        : Optional.empty(),
                Optional.empty(),
                fields.has("guarantee"),
                fields.flag("park", false));
    }

    private static Headers headers(Fields fields) {
        Headers headers = fields.headers();
        return fields.optionalText("correlationId")
                .map(id -> headers.with(Headers.CORRELATION_ID, id))
                .orElse(headers);
    }

    private static int requiredAcks(Fields fields) {
        return fields.has("requiredAcks") ? fields.integer("requiredAcks") : 1;
    }
}
