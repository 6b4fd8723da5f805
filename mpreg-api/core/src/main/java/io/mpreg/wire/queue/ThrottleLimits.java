package io.mpreg.wire.queue;

import io.mpreg.api.MpregRequestException;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/** The valid values of a queue's {@code ratePerSecond} and {@code maxInFlight}. */
public final class ThrottleLimits {

    private static final double MIN_RATE = 1e-6;
    private static final double MAX_RATE = 1e6;

    private ThrottleLimits() {}

    /** Checks a rate; the result is empty for zero, which stands for no limit. */
    public static OptionalDouble rate(double value) {
        if (value >= MIN_RATE && value <= MAX_RATE) {
            return OptionalDouble.of(value);
        }
        if (value != 0) {
            throw MpregRequestException.field(
                    "ratePerSecond",
                    "it must be 0.000001 to 1000000, or 0 for no limit, was " + value);
        }
        return OptionalDouble.empty();
    }

    /** Checks a number of deliveries; the result is empty for zero, which stands for no limit. */
    public static OptionalInt inFlight(int value) {
        if (value < 0) {
            throw MpregRequestException.field(
                    "maxInFlight", "it must be at least 1, or 0 for no limit, was " + value);
        }
        return value == 0 ? OptionalInt.empty() : OptionalInt.of(value);
    }
}
