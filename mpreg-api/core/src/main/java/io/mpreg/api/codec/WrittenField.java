package io.mpreg.api.codec;

import io.mpreg.api.Payload;
import java.util.Objects;
import java.util.function.Function;

/**
 * A field of the JSON object that a codec writes for a class.
 *
 * <pre>{@code
 * new WrittenField("getBookingId", "booking_id", false, codec::encode)
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe if its writer is.
 *
 * @param accessor the name of the method that returns its value; empty if there is none
 * @param name its name in JSON
 * @param converted whether it has a format or an adapter that other values of its type lack
 * @param writer encodes a value other than null as this field has it
 * @since 0.5
 */
public record WrittenField(
        String accessor, String name, boolean converted, Function<Object, Payload> writer) {
    public WrittenField {
        Objects.requireNonNull(accessor, "accessor");
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(writer, "writer");
    }
}
