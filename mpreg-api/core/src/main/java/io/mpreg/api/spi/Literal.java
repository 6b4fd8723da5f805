package io.mpreg.api.spi;

import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.codec.ValueCodec;
import org.jspecify.annotations.Nullable;

/**
 * An argument in whose JSON nothing is taken for a reference.
 *
 * @since 0.4
 */
public record Literal(@Nullable Object value) {
    /**
     * Returns the payload of a signal.
     *
     * @since 0.6
     */
    public static Literal ofSignal(@Nullable Object payload) {
        return new Literal(payload instanceof Record typed ? new SignalValue(typed) : payload);
    }

    /** Encodes the value. */
    public Payload encode(ValueCodec codec) {
        if (value instanceof SignalValue signal) {
            return signal.encode(codec);
        }
        if (value instanceof Value carried) {
            return carried.payload();
        }
        return value instanceof Payload payload
                ? payload
                : value == null ? Payload.NULL : codec.encode(value);
    }
}
