package io.mpreg.cli.terminal;

import io.mpreg.api.stream.StreamPosition;
import io.mpreg.wire.DurationText;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Positions in a stream as people type them. */
public final class PositionText {
    /** The forms of a position, for help and errors. */
    public static final String FORMS =
            "first, next, an offset, an age such as 15m, or a time such as 2026-01-31T14:00";

    private static final Pattern TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)?[ T]?(\\d\\d:[\\d:.]+)?(Z|[+-]\\d\\d:\\d\\d)?");

    private PositionText() {}

    /**
     * Parses a position; empty if the text is none.
     *
     * @param clock gives the present for an age, and the day and zone for a time without them
     */
    public static Optional<StreamPosition> parse(String text, Clock clock) {
        String plain = text.strip().toUpperCase(Locale.ROOT);
        if (plain.equals("FIRST") || plain.equals("NEXT")) {
            return Optional.of(plain.equals("FIRST") ? StreamPosition.FIRST : StreamPosition.NEXT);
        }
        if (plain.matches("\\d{1,18}")) {
            return Optional.of(StreamPosition.offset(Long.parseLong(plain)));
        }
        return instant(text, clock).map(StreamPosition::time);
    }

    /** Reads an age or a time. */
    public static Optional<Instant> instant(String text, Clock clock) {
        String plain = text.strip().toUpperCase(Locale.ROOT);
        Optional<Duration> age = DurationText.parse(plain.replaceFirst(" AGO$", ""));
        return age.map(past -> Instant.ofEpochMilli(Math.max(0, clock.millis() - past.toMillis())))
                .or(() -> time(plain, clock));
    }

    private static Optional<Instant> time(String text, Clock clock) {
        Matcher parts = TIME.matcher(text);
        if (!parts.matches() || (parts.group(1) == null && parts.group(2) == null)) {
            return Optional.empty();
        }
        try {
            ZoneId zone = parts.group(3) == null ? clock.getZone() : ZoneOffset.of(parts.group(3));
            LocalDateTime local =
                    LocalDateTime.of(
                            parts.group(1) == null
                                    ? LocalDate.now(clock.withZone(zone))
                                    : LocalDate.parse(parts.group(1)),
                            parts.group(2) == null
                                    ? LocalTime.MIDNIGHT
                                    : LocalTime.parse(parts.group(2)));
            return Optional.of(local.atZone(zone).toInstant());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
