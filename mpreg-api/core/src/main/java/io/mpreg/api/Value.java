package io.mpreg.api;

import io.mpreg.api.codec.ValueCodec;
import java.lang.reflect.Type;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A payload from a node, together with the codec that converts it.
 *
 * <pre>{@code
 * Price price = mpreg.rpc().call("prices.find", "apple").as(Price.class);
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @since 0.1
 */
public final class Value {

    private final Payload payload;
    private final ValueCodec codec;

    public Value(Payload payload, ValueCodec codec) {
        this.payload = Objects.requireNonNull(payload, "payload");
        this.codec = Objects.requireNonNull(codec, "codec");
    }

    /** Returns the raw payload. */
    public Payload payload() {
        return payload;
    }

    /**
     * Converts the value to a class; returns null for JSON null.
     *
     * @throws MpregRequestException {@link ErrorCode#CONVERSION} if the value does not fit the
     *     class
     */
    public <T> @Nullable T as(Class<T> type) {
        return codec.decode(payload, type);
    }

    /** Converts the value to a possibly generic type; returns null for JSON null. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // a Type cannot carry T
    public <T> @Nullable T as(Type type) {
        return codec.decode(payload, type);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Value that && payload.equals(that.payload);
    }

    @Override
    public int hashCode() {
        return payload.hashCode();
    }

    @Override
    public String toString() {
        return payload.isJson() ? payload.text() : payload.toString();
    }
}
