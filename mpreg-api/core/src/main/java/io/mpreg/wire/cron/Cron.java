package io.mpreg.wire.cron;

import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.Fields;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The due times of a cron expression in a time zone.
 *
 * <p>When clocks go forward, the skipped times are due once, at the end of the gap. When they go
 * back, a repeated time is due in its first pass only, unless the expression is <i>periodic</i>: it
 * names every hour, or has a star or a step in its minutes.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class Cron {

    private static final int MAX_LENGTH = 512;
    private static final long EVERY_HOUR = (1L << 24) - 1;
    private static final Map<String, String> WORDS =
            Map.of(
                    "@YEARLY", "0 0 1 1 *",
                    "@ANNUALLY", "0 0 1 1 *",
                    "@MONTHLY", "0 0 1 * *",
                    "@WEEKLY", "0 0 * * 0",
                    "@DAILY", "0 0 * * *",
                    "@MIDNIGHT", "0 0 * * *",
                    "@HOURLY", "0 * * * *");

    private final long seconds;
    private final long minutes;
    private final long hours;
    private final CronDays days;
    private final long months;
    private final CronDays weekdays;
    private final String text;
    private final boolean eitherDay;
    private final boolean periodic;
    private final ZoneRules zone;

    private Cron(String text, ZoneRules zone) {
        String[] given = text.split(" ", -1);
        String[] fields = given.length == 5 ? ("0 " + text).split(" ", -1) : given;
        this.text = text;
        this.seconds = CronField.SECOND.parse(fields[0]);
        this.minutes = CronField.MINUTE.parse(fields[1]);
        this.hours = CronField.HOUR.parse(fields[2]);
        this.days = CronDays.parse(CronField.DAY_OF_MONTH, fields[3]);
        this.months = CronField.MONTH.parse(fields[4]);
        this.weekdays = CronDays.parse(CronField.DAY_OF_WEEK, fields[5]);
        this.eitherDay =
                !isOpen(fields[3])
                        && !isOpen(fields[5])
                        && days.counted().isEmpty()
                        && weekdays.counted().isEmpty();
        this.periodic = hours == EVERY_HOUR || isOpen(fields[1]) || fields[1].contains("/");
        this.zone = zone;
    }

    /**
     * Reads an expression.
     *
     * @throws MpregRequestException for the field {@code cron} if the expression is wrong or never
     *     due, and for {@code zone} if the zone is unknown
     */
    public static Cron parse(String expression, String zone) {
        Cron cron = new Cron(normalized(expression), zoneOf(zone).getRules());
        if (!cron.isEverDue()) {
            throw wrong(expression, "is never due, because none of its months has such a day");
        }
        return cron;
    }

    /** Returns a warning if another scheduler would read the expression differently. */
    public Optional<String> warning() {
        return CronDialects.otherMeaning(text, eitherDay)
                .map(meaning -> "the cron expression '" + text + "' " + meaning);
    }

    private static String normalized(String expression) {
        if (expression.length() > MAX_LENGTH) {
            throw wrong(expression, "has more than " + MAX_LENGTH + " characters");
        }
        String text = expression.replaceAll("[\\s\\p{Z}]+", " ").strip().toUpperCase(Locale.ROOT);
        text = text.replaceAll(" ?, ?", ",");
        Optional<String> foreign = CronDialects.refusal(text);
        if (foreign.isPresent()) {
            throw wrong(expression, foreign.get());
        }
        if (text.startsWith("@") && !WORDS.containsKey(text)) {
            String known = String.join(", ", new TreeSet<>(WORDS.keySet()));
            throw wrong(expression, "is none of " + known.toLowerCase(Locale.ROOT));
        }
        text = WORDS.getOrDefault(text, text);
        int count = text.isEmpty() ? 0 : text.split(" ", -1).length;
        if (count < 5 || count > 7) {
            throw wrong(
                    expression,
                    "needs five fields (minute, hour, day of month, month, day of week), or six"
                            + " with the second first, but has "
                            + count);
        }
        return text;
    }

    /** Returns the zone of an id, whose case does not matter. */
    public static ZoneId zoneOf(String id) {
        try {
            return ZoneId.of(id);
        } catch (DateTimeException e) {
            return ZoneId.getAvailableZoneIds().stream()
                    .filter(id.strip()::equalsIgnoreCase)
                    .findAny()
                    .map(ZoneId::of)
                    .orElseThrow(
                            () ->
                                    MpregRequestException.field(
                                            "zone",
                                            "'"
                                                    + Fields.shortened(id)
                                                    + "' is unknown; use a name such as"
                                                    + " Europe/Berlin, or UTC"));
        }
    }

    /* As in cron, a field that begins with a star does not restrict, even with a step. */
    private static boolean isOpen(String field) {
        return field.startsWith("*") || field.startsWith("?");
    }

    /* Within these 28 years, every date falls on every day of the week. */
    private boolean isEverDue() {
        return LocalDate.of(2000, 1, 1)
                .datesUntil(LocalDate.of(2028, 1, 1))
                .anyMatch(date -> has(months, date.getMonthValue()) && matches(date));
    }

    /** Returns the first due time after an instant. */
    public Instant next(Instant after) {
        Instant start = after.truncatedTo(ChronoUnit.SECONDS);
        ZoneOffset offset = zone.getOffset(start);
        LocalDateTime local = LocalDateTime.ofEpochSecond(start.getEpochSecond(), 0, offset);
        ZoneOffsetTransition around = zone.getTransition(local);
        boolean secondPass = around != null && offset.equals(around.getOffsetAfter());
        LocalDateTime due =
                first(
                        around != null && secondPass && !periodic
                                ? around.getDateTimeBefore()
                                : local.plusSeconds(1));
        for (ZoneOffsetTransition change = zone.nextTransition(start);
                change != null && !due.isBefore(change.getDateTimeBefore());
                change = zone.nextTransition(change.getInstant())) {
            if (change.isGap() && due.isBefore(change.getDateTimeAfter())) {
                return change.getInstant();
            } else if (change.isOverlap() && periodic) {
                due = first(change.getDateTimeAfter());
            }
            offset = change.getOffsetAfter();
        }
        return due.toInstant(offset);
    }

    /** Returns the first matching local time that is not before the given one. */
    private LocalDateTime first(LocalDateTime from) {
        LocalDateTime time = from;
        while (true) {
            LocalDate date = time.toLocalDate();
            if (!has(months, date.getMonthValue())) {
                time = date.withDayOfMonth(1).plusMonths(1).atStartOfDay();
            } else if (!matches(date)) {
                time = date.plusDays(1).atStartOfDay();
            } else if (!has(hours, time.getHour())) {
                time = date.atStartOfDay().plusHours(following(hours, time.getHour(), 24));
            } else if (!has(minutes, time.getMinute())) {
                time =
                        time.truncatedTo(ChronoUnit.HOURS)
                                .plusMinutes(following(minutes, time.getMinute(), 60));
            } else if (!has(seconds, time.getSecond())) {
                time = time.withSecond(0).plusSeconds(following(seconds, time.getSecond(), 60));
            } else {
                return time;
            }
        }
    }

    private boolean matches(LocalDate date) {
        return eitherDay
                ? days.has(date) || weekdays.has(date)
                : days.has(date) && weekdays.has(date);
    }

    private static boolean has(long values, int value) {
        return (values >>> value & 1) != 0;
    }

    /** Returns the least of the values from a given one on, or {@code end} if there is none. */
    private static int following(long values, int from, int end) {
        return Math.min(end, from + Long.numberOfTrailingZeros(values >>> from));
    }

    private static MpregRequestException wrong(String expression, String fault) {
        return MpregRequestException.field(
                "cron", "'" + Fields.shortened(expression) + "' " + fault);
    }
}
