package io.mpreg.api.codec;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.wire.json.RawJson;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An application's own codec, with the pass-through and the errors that {@link ValueCodec}
 * promises.
 */
record GuardedCodec(ValueCodec own) implements ValueCodec {

    @Override
    public Payload encode(@Nullable Object value) {
        if (value == null
                || value instanceof Payload
                || value instanceof Value
                || value instanceof RawJson) {
            return PlainCodec.INSTANCE.encode(value);
        }
        try {
            return Objects.requireNonNull(own.encode(value), "the codec returned null");
        } catch (RuntimeException e) {
            throw failure("encode", value.getClass(), e);
        }
    }

    @Override
    @SuppressWarnings({
        "unchecked",
        "TypeParameterUnusedInFormals"
    }) // the Type argument determines T
    public <T> @Nullable T decode(Payload payload, Type type) {
        if (type == Value.class) {
            return (T) new Value(payload, this);
        }
        if (type == Payload.class || payload.equals(Payload.NULL)) {
            return PlainCodec.INSTANCE.decode(payload, type);
        }
        if (type == RpcResult.class) {
            return (T) JsonCodec.result(payload.bytes(), this);
        }
        try {
            return own.decode(payload, type);
        } catch (RuntimeException e) {
            throw failure("decode", type, e);
        }
    }

    @Override
    public Optional<List<WrittenField>> fields(Class<?> type) {
        return own.fields(type);
    }

    private MpregException failure(String action, Type type, RuntimeException cause) {
        return cause instanceof MpregException typed
                ? typed
                : MpregException.of(
                        ErrorCode.CONVERSION,
                        own.getClass().getName()
                                + " cannot "
                                + action
                                + " a "
                                + type.getTypeName()
                                + ": "
                                + cause,
                        Map.of("type", type.getTypeName(), "reason", cause.toString()),
                        cause);
    }
}
