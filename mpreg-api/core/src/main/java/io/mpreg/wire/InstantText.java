package io.mpreg.wire;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Points in time as people write them: ISO 8601 with or without seconds, with {@code Z}, an offset
 * or a zone in brackets; or milliseconds since 1970.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class InstantText {

    /** A smaller value lies before 1973 and is probably in seconds. */
    private static final long MIN_MILLIS = 100_000_000_000L;

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}");
    private static final Pattern DAY_AND_TIME = Pattern.compile("^(\\S*\\d-\\d\\d)\\s+(?=\\d)");
    private static final Pattern SPACE = Pattern.compile("\\s+");

    private static final DateTimeFormatter ISO =
            new DateTimeFormatterBuilder()
                    .parseCaseInsensitive()
                    .append(DateTimeFormatter.ISO_LOCAL_DATE)
                    .optionalStart()
                    .appendLiteral('T')
                    .append(DateTimeFormatter.ISO_LOCAL_TIME)
                    .optionalEnd()
                    .appendPattern("[XXXXX][XXXX][X]")
                    .optionalStart()
                    .appendLiteral('[')
                    .appendZoneRegionId()
                    .appendLiteral(']')
                    .toFormatter(Locale.ROOT);

    private InstantText() {}

    /**
     * Parses a point in time.
     *
     * @throws DateTimeException if the text is invalid; the message names the missing part
     */
    public static Instant parse(String text) {
        String plain = text.strip();
        if (NUMBER.matcher(plain).matches()) {
            return ofMillis(Long.parseLong(plain));
        }
        try {
            return Instant.parse(plain);
        } catch (DateTimeException e) {
            return loose(plain);
        }
    }

    private static Instant loose(String plain) {
        String joined = DAY_AND_TIME.matcher(plain).replaceFirst("$1T");
        TemporalAccessor parts;
        try {
            parts = ISO.parse(SPACE.matcher(joined).replaceAll(""));
        } catch (DateTimeException e) {
            throw new DateTimeException(
                    "it is neither a time in ISO 8601, such as 2026-01-31T08:30Z, nor milliseconds",
                    e);
        }
        if (parts.isSupported(ChronoField.INSTANT_SECONDS)) {
            return Instant.from(parts);
        }
        throw new DateTimeException(
                parts.isSupported(ChronoField.HOUR_OF_DAY)
                        ? "it has no zone; add Z for UTC, or an offset such as +01:00"
                        : "it has no time of day; write it like 2026-01-31T08:30Z");
    }

    /**
     * Converts milliseconds since 1970.
     *
     * @throws DateTimeException if the value is probably in seconds
     */
    public static Instant ofMillis(long millis) {
        if (millis != 0 && Math.abs(millis) < MIN_MILLIS) {
            throw new DateTimeException(
                    millis
                            + " is in "
                            + Instant.ofEpochMilli(millis).toString().substring(0, 4)
                            + "; it must be milliseconds since 1970, not seconds");
        }
        return Instant.ofEpochMilli(millis);
    }
}
