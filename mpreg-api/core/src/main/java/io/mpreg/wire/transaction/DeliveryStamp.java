package io.mpreg.wire.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The mark of one delivery of a source, such as the writer of outbox rows. A queue remembers the
 * sends of a delivery until a later stamp says that it is <em>settled</em>: none of its sends will
 * come again. In return the queue refuses lower numbers, so a sender that wakes late repeats
 * nothing that the queue has forgotten.
 *
 * @param source the same for all who may repeat each other's sends
 * @param number higher than that of each earlier delivery of the source
 * @param settled the deliveries up to this number are settled, except the open ones
 * @param openFrom the first open delivery
 * @param openTo the last open delivery; 0 if there is none
 */
public record DeliveryStamp(long source, long number, long settled, long openFrom, long openTo) {

    /** The bits of a number below its time, which is in milliseconds since 1970. */
    public static final int COUNTER_BITS = 16;

    private static final String SUPERSEDED = "superseded";
    private static final int PARTS = 5;

    public DeliveryStamp {
        if (settled < 0 || settled >= number || openFrom < 0 || openTo < 0) {
            throw MpregRequestException.field(
                    "stamp", "its numbers must not be negative, and it cannot settle itself");
        }
    }

    /** Returns whether this stamp lets a queue forget the delivery with a number. */
    public boolean settles(long earlier) {
        return earlier <= settled && (earlier < openFrom || earlier > openTo);
    }

    /** Returns the refusal of a delivery by a queue that has seen a higher number. */
    public static MpregException superseded(long higher) {
        return MpregException.of(
                ErrorCode.CANCELLED,
                "the queue has had a later delivery of this source; read the rows again",
                Map.of(SUPERSEDED, Long.toString(higher)));
    }

    /** Returns the higher number that a refusal names, if it is {@link #superseded}. */
    public static OptionalLong supersededBy(MpregException refusal) {
        return refusal.details().get(SUPERSEDED) instanceof String number
                ? OptionalLong.of(Long.parseLong(number))
                : OptionalLong.empty();
    }

    public void write(BinaryWriter out) {
        out.fixed(source).number(number).number(settled).number(openFrom).number(openTo);
    }

    public static DeliveryStamp read(BinaryReader in) {
        return new DeliveryStamp(in.fixed(), in.number(), in.number(), in.number(), in.number());
    }

    /** Returns the form of the JSON protocol, whose numbers cannot hold 64 bits. */
    String text() {
        return source + " " + number + " " + settled + " " + openFrom + " " + openTo;
    }

    static DeliveryStamp parse(String text) {
        try {
            long[] parts = Arrays.stream(text.split(" ", -1)).mapToLong(Long::parseLong).toArray();
            if (parts.length == PARTS) {
                return new DeliveryStamp(parts[0], parts[1], parts[2], parts[3], parts[4]);
            }
        } catch (NumberFormatException e) {
            // It is reported like a missing part.
        }
        throw MpregRequestException.field(
                "stamp", "it must be five integers of 64 bits, separated by blanks");
    }
}
