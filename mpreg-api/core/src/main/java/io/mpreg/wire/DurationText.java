package io.mpreg.wire;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Durations as people write them: {@code 500ms}, {@code 30 s}, {@code 1.5h}, {@code 1h 30m}, or ISO
 * 8601.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class DurationText {

    private static final Pattern NUMBER_AND_UNIT =
            Pattern.compile("(\\d{1,18}(?:\\.\\d{1,9})?)\\s*([a-z\u00b5]+)\\s*");
    private static final BigInteger NANOS_OF_A_SECOND = BigInteger.valueOf(1_000_000_000);
    private static final Map<String, Long> NANOS = new HashMap<>();

    static {
        unit(1, "ns", "nanos", "nanosecond", "nanoseconds");
        unit(1_000, "us", "\u00b5s", "micros", "microsecond", "microseconds");
        unit(1_000_000, "ms", "msec", "millis", "millisecond", "milliseconds");
        unit(1_000_000_000, "s", "sec", "secs", "second", "seconds");
        unit(60_000_000_000L, "m", "min", "mins", "minute", "minutes");
        unit(3_600_000_000_000L, "h", "hr", "hrs", "hour", "hours");
        unit(86_400_000_000_000L, "d", "day", "days");
    }

    private DurationText() {}

    private static void unit(long nanos, String... names) {
        for (String name : names) {
            NANOS.put(name, nanos);
        }
    }

    /** Returns the duration, or empty if the text is not a positive duration. */
    public static Optional<Duration> parse(String text) {
        try {
            return Optional.of(of(text)).filter(duration -> !duration.isZero());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Parses a duration; {@code 0} needs no unit.
     *
     * @throws IllegalArgumentException if the text is not a duration, is negative, or overflows a
     *     {@code long} of milliseconds
     */
    public static Duration of(String text) {
        String plain = text.strip().toLowerCase(Locale.ROOT);
        if (plain.equals("0")) {
            return Duration.ZERO;
        }
        try {
            Duration duration = plain.startsWith("p") ? Duration.parse(plain) : sum(plain);
            if (duration.toMillis() >= 0 && !duration.isNegative()) {
                return duration;
            }
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new IllegalArgumentException(text, e);
        }
        throw new IllegalArgumentException(text);
    }

    /**
     * Returns the reason why a text is no clear retention, if it is none: other brokers take {@code
     * M} for months.
     */
    public static Optional<String> ambiguity(String retention) {
        String text = retention.strip();
        return text.matches("[\\d.]+\\s*M")
                ? Optional.of(
                        "'"
                                + text
                                + "' may mean minutes or months; write min, or days such as 180d")
                : Optional.empty();
    }

    private static Duration sum(String text) {
        Matcher part = NUMBER_AND_UNIT.matcher(text);
        Duration sum = Duration.ZERO;
        int end = 0;
        do {
            part.region(end, text.length());
            Long unit = part.lookingAt() ? NANOS.get(part.group(2)) : null;
            if (unit == null) {
                throw new IllegalArgumentException(text);
            }
            BigInteger[] parts =
                    new BigDecimal(part.group(1))
                            .multiply(BigDecimal.valueOf(unit))
                            .toBigInteger()
                            .divideAndRemainder(NANOS_OF_A_SECOND);
            sum = sum.plusSeconds(parts[0].longValueExact()).plusNanos(parts[1].longValue());
            end = part.end();
        } while (end < text.length());
        return sum;
    }
}
