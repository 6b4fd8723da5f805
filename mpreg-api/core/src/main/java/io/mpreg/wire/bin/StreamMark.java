package io.mpreg.wire.bin;

import io.mpreg.api.queue.Delivery;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The fields that only the deliveries of a stream have, as {@link Delivery} defines them. Other
 * deliveries have null in its place.
 *
 * <p><b>Threads.</b> Immutable.
 */
public record StreamMark(long offset, long epoch, long missed) {

    /** Returns the mark of a delivery; null if it has no offset. */
    public static @Nullable StreamMark of(Delivery<?> delivery) {
        OptionalLong offset = delivery.offset();
        return offset.isEmpty()
                ? null
                : new StreamMark(offset.getAsLong(), delivery.epoch(), delivery.missed());
    }

    public static StreamMark read(BinaryReader in) {
        return new StreamMark(in.number(), in.number(), in.number());
    }

    public void write(BinaryWriter out) {
        out.number(offset).number(epoch).number(missed);
    }
}
