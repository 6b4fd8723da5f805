package io.mpreg.api.codec;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.rpc.ResultForm;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The base class of JSON codecs. Payloads pass through, {@code Object} decodes to a JSON tree, and
 * other content types decode only to bytes or, for text, to a string. An {@link RpcResult} is read
 * as a node announces it.
 *
 * <p>All JSON codecs accept the same numbers. A number that is out of range, or a fraction for an
 * integer type, is refused and never truncated. An absent primitive field is 0 or false; an
 * explicit null is refused.
 *
 * <p><b>Threads.</b> Thread-safe, if the subclass is.
 *
 * @since 0.1
 */
public abstract class JsonCodec implements ValueCodec {

    private static final int QUOTED = 120;

    /** The options of a message, which a method that takes any payload accepts by mistake. */
    private static final Map<String, String> ENVELOPES =
            Map.of(
                    "io.mpreg.api.queue.QueueMessage",
                            "for a topic, use publish(Publication.on(topic).payload(...).guarantee(...)) or sendVia(topic, message, strategy)",
                    "io.mpreg.api.topic.Publication",
                            "pass it alone to publish, or use QueueMessage for a queue");

    private final AtomicBoolean warnedOfEnvelope = new AtomicBoolean();

    /** Creates a codec. */
    protected JsonCodec() {}

    /** Encodes a value as UTF-8 JSON. */
    protected abstract byte[] write(Object value);

    /**
     * Encodes a value for {@link Compatibility#V0_2}.
     *
     * @since 0.4
     */
    protected byte[] writeCompatibly(Object value) {
        return write(value);
    }

    /** Decodes a non-null JSON value. */
    protected abstract @Nullable Object read(byte[] utf8, Type type);

    @Override
    public final Payload encode(@Nullable Object value) {
        if (value == null) {
            return Payload.NULL;
        }
        if (value instanceof Payload payload) {
            return payload;
        }
        if (value instanceof Value carried) {
            return carried.payload();
        }
        if (value instanceof RawJson raw) {
            return Payload.json(raw.utf8());
        }
        if (Payload.isPlain(value)) {
            return Payload.json(value, Json::write);
        }
        warnOfEnvelope(value.getClass());
        try {
            return Payload.json(write(value));
        } catch (MpregException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            throw unwritable(value.getClass(), e);
        }
    }

    /* The types are named, because their packages depend on this one. */
    private void warnOfEnvelope(Class<?> type) {
        String remedy = ENVELOPES.get(type.getName());
        if (remedy != null && !warnedOfEnvelope.getAndSet(true)) {
            System.getLogger(JsonCodec.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "a {0} is sent as a payload, so its options, such as the guarantee, have no effect; {1}",
                            type.getSimpleName(),
                            remedy);
        }
    }

    @Override
    @SuppressWarnings({
        "unchecked",
        "TypeParameterUnusedInFormals"
    }) // the caller asked for this type
    public final <T> @Nullable T decode(Payload payload, Type type) {
        if (type == Payload.class) {
            return (T) payload;
        }
        if (type == Value.class) {
            return (T) new Value(payload, this);
        }
        if (type instanceof Class<?> plain && payload.holds(plain)) {
            return (T) payload.value().orElseThrow();
        }
        if (!payload.isJson()) {
            return (T) foreign(payload, type);
        }
        byte[] utf8 = payload.bytes();
        if (isNull(utf8)) {
            if (type instanceof Class<?> c && c.isPrimitive()) {
                throw unreadable(
                        type,
                        Payload.NULL.bytes(),
                        new JsonException("null is not a valid " + c.getName()));
            }
            return null;
        }
        if (type == Object.class) {
            return (T) tree(utf8, type);
        }
        if (type == String.class || type == CharSequence.class) {
            Object tree = tree(utf8, type);
            return (T) (tree instanceof String text ? text : payload.text());
        }
        try {
            return (T) (type == RpcResult.class ? result(utf8, this) : read(utf8, type));
        } catch (MpregException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            throw unreadable(type, utf8, e);
        }
    }

    /* The announcement of a request's end. Its values stay encoded until they are asked for. */
    static RpcResult result(byte[] utf8, ValueCodec codec) {
        try {
            Fields object =
                    new Fields(
                            Json.message(utf8, ResultForm.VALUES) instanceof Map<?, ?> map
                                    ? map
                                    : Map.of(),
                            Fields.Source.CLIENT);
            return new ResultForm(codec).result(object.requiring("outcomes"));
        } catch (JsonException | MpregException e) {
            throw unreadable(RpcResult.class, utf8, e);
        }
    }

    /** Parses JSON into a tree. */
    protected static @Nullable Object tree(byte[] utf8, Type type) {
        try {
            return Json.parse(utf8);
        } catch (JsonException e) {
            throw unreadable(type, utf8, e);
        }
    }

    /** Returns the error for a value that cannot be encoded. */
    protected static MpregException unwritable(Class<?> type, Throwable cause) {
        return MpregException.of(
                ErrorCode.CONVERSION,
                "a value of " + type.getName() + " cannot become JSON: " + reason(cause),
                Map.of("type", type.getName(), "reason", reason(cause)),
                cause);
    }

    /** Returns the error for JSON that cannot be decoded as a type. */
    protected static MpregException unreadable(Type type, byte[] utf8, Throwable cause) {
        String text = Payload.json(utf8).text();
        String quoted = text.length() > QUOTED ? text.substring(0, QUOTED) + "..." : text;
        Map<String, Object> details = new HashMap<>();
        details.put("type", type.getTypeName());
        details.put("reason", reason(cause));
        if (cause instanceof JsonException part && !part.place().isEmpty()) {
            details.put("field", part.place());
        }
        if (cause instanceof JsonException whole && whole.isOtherCase()) {
            details.put("otherCase", true);
        }
        return MpregException.of(
                ErrorCode.CONVERSION,
                quoted + " cannot become a " + type.getTypeName() + ": " + reason(cause),
                details,
                cause);
    }

    private static String reason(Throwable cause) {
        String message = cause.getMessage();
        return message == null ? cause.getClass().getName() : message;
    }

    private static Object foreign(Payload payload, Type type) {
        if (type == byte[].class || type == Object.class) {
            return payload.bytes().clone();
        }
        if (type == String.class && payload.contentType().startsWith("text/")) {
            return payload.text();
        }
        throw MpregException.of(
                ErrorCode.CONVERSION,
                "a payload of "
                        + payload.contentType()
                        + " cannot become a "
                        + type.getTypeName()
                        + "; ask for byte[] or Payload",
                Map.of("type", type.getTypeName(), "contentType", payload.contentType()));
    }

    private static boolean isNull(byte[] utf8) {
        int from = 0;
        int to = utf8.length;
        while (from < to && utf8[from] <= ' ' && utf8[from] >= 0) {
            from++;
        }
        while (to > from && utf8[to - 1] <= ' ' && utf8[to - 1] >= 0) {
            to--;
        }
        return to - from == 4
                && utf8[from] == 'n'
                && utf8[from + 1] == 'u'
                && utf8[from + 2] == 'l'
                && utf8[from + 3] == 'l';
    }
}
