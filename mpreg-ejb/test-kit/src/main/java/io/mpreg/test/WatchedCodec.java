package io.mpreg.test;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.codec.WrittenField;
import io.mpreg.api.edition.Edition;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A codec that reports the payloads which it cannot decode for a listener. */
record WatchedCodec(ValueCodec codec) implements ValueCodec {

    /** The payload type of a listener, which the node passes back with each message. */
    record ListenerType(Type type, BiConsumer<Payload, RuntimeException> onFailure)
            implements Type {
        @Override
        public String toString() {
            return type.getTypeName();
        }
    }

    @Override
    public Payload encode(@Nullable Object value) {
        return codec.encode(value);
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // the Type argument determines T
    public <T> @Nullable T decode(Payload payload, Type type) {
        if (!(type instanceof ListenerType listener)) {
            return codec.decode(payload, type);
        }
        try {
            return codec.decode(payload, listener.type());
        } catch (RuntimeException e) {
            listener.onFailure().accept(payload, e);
            throw e;
        }
    }

    @Override
    public Compatibility compatibility() {
        return codec.compatibility();
    }

    @Override
    public Edition edition() {
        return codec.edition();
    }

    @Override
    public Optional<List<WrittenField>> fields(Class<?> type) {
        return codec.fields(type);
    }
}
