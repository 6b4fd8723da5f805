package io.mpreg.engine.definitions.spi;

import io.mpreg.wire.DurationText;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Millis;
import io.mpreg.wire.SizeText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The ways in which a file spells the value of a field of the protocol. */
enum Unit {
    /** As in the protocol. */
    PLAIN,
    /** A list, in which one text may stand alone. */
    LIST,
    /** A duration such as {@code 30s}, for whole milliseconds. */
    MILLIS,
    /** A duration whose milliseconds may have a fraction. */
    FINE_MILLIS,
    /** A size such as {@code 10GiB}, or a number of bytes. */
    BYTES;

    private static final List<Map.Entry<String, Long>> TIMES =
            List.of(
                    Map.entry("d", 86_400_000L),
                    Map.entry("h", 3_600_000L),
                    Map.entry("m", 60_000L),
                    Map.entry("s", 1_000L));

    private static final List<Map.Entry<String, Long>> SIZES =
            List.of(
                    Map.entry("TiB", 1L << 40),
                    Map.entry("TB", 1_000_000_000_000L),
                    Map.entry("GiB", 1L << 30),
                    Map.entry("GB", 1_000_000_000L),
                    Map.entry("MiB", 1L << 20),
                    Map.entry("MB", 1_000_000L),
                    Map.entry("KiB", 1L << 10));

    /** The least number that is too long for a size with a unit. */
    private static final long TOO_LONG = 1_000_000_000_000_000_000L;

    private static final int NANO_DIGITS = 6;

    /**
     * Returns the protocol's value of one in a file.
     *
     * @throws IllegalArgumentException with the reason
     */
    Object read(Object value) {
        return switch (this) {
            case PLAIN -> value;
            case LIST -> value instanceof String ? List.of(value) : value;
            case MILLIS, FINE_MILLIS -> millis(value);
            case BYTES -> value instanceof String text ? bytes(text) : value;
        };
    }

    private Object millis(Object value) {
        Duration time;
        try {
            time = DurationText.of(value.toString());
        } catch (IllegalArgumentException e) {
            throw isNot(value, "a duration with a unit, such as \"500ms\", \"30s\" or \"7d\"");
        }
        long nanos = time.toNanosPart() % 1_000_000;
        if (nanos == 0) {
            return time.toMillis();
        }
        if (this == MILLIS) {
            throw isNot(value, "a whole number of milliseconds");
        }
        return BigDecimal.valueOf(nanos, NANO_DIGITS).add(BigDecimal.valueOf(time.toMillis()));
    }

    private static long bytes(String text) {
        try {
            return SizeText.of(text);
        } catch (IllegalArgumentException e) {
            throw isNot(text, "a size such as \"64KiB\" or \"1.5GB\"");
        }
    }

    private static IllegalArgumentException isNot(Object value, String wanted) {
        return new IllegalArgumentException("'" + Fields.shortened(value) + "' is not " + wanted);
    }

    /** Returns the file's spelling of a value of the protocol. */
    Object written(Object value) {
        if (!(value instanceof Number number)) {
            return value;
        }
        BigDecimal exact = new BigDecimal(number.toString()).stripTrailingZeros();
        boolean whole = exact.scale() <= 0 && exact.toBigInteger().bitLength() < Long.SIZE;
        if (exact.signum() == 0) {
            return 0L;
        }
        return switch (this) {
            case PLAIN, LIST -> whole ? (Object) exact.longValue() : exact;
            case MILLIS, FINE_MILLIS ->
                    whole ? duration(exact.longValue()) : exact.toPlainString() + "ms";
            case BYTES ->
                    number.longValue() < TOO_LONG
                            ? inLargestUnit(number.longValue(), SIZES, number.longValue())
                            : number.longValue();
        };
    }

    /* Requests are capped too, so an endless duration is the same after an import. */
    private static Object duration(long millis) {
        long bounded = Millis.bounded(Duration.ofMillis(millis)).toMillis();
        return inLargestUnit(bounded, TIMES, bounded + "ms");
    }

    private static Object inLargestUnit(
            long value, List<Map.Entry<String, Long>> units, Object otherwise) {
        return units.stream()
                .filter(unit -> value % unit.getValue() == 0)
                .findFirst()
                .<Object>map(unit -> value / unit.getValue() + unit.getKey())
                .orElse(otherwise);
    }
}
