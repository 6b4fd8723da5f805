package io.mpreg.wire.cron;

import io.mpreg.wire.Fields;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A field of days. Beside plain values it has the days that Quartz and Spring count within a month:
 * {@code L-2}, {@code LW}, {@code 15W}, {@code MON#1} and {@code FRIL}.
 *
 * @param values the plain values, as {@link CronField#parse} gives them
 */
record CronDays(CronField field, long values, List<Predicate<LocalDate>> counted) {
    private static final Pattern OF_MONTH = Pattern.compile("L-([12]?\\d|30)|(L|\\d{1,2})W");
    private static final Pattern OF_WEEK = Pattern.compile("(\\w*?)(?:#(\\d+)|L)");
    private static final int WEEK = 7;

    static CronDays parse(CronField field, String text) {
        long values = 0;
        List<Predicate<LocalDate>> counted = new ArrayList<>();
        for (String item : text.split(",", -1)) {
            Matcher parts = (field == CronField.DAY_OF_WEEK ? OF_WEEK : OF_MONTH).matcher(item);
            if (parts.matches()) {
                counted.add(field == CronField.DAY_OF_WEEK ? ofWeek(parts) : ofMonth(parts));
            } else {
                values |= field.parse(item);
            }
        }
        return new CronDays(field, values, List.copyOf(counted));
    }

    private static Predicate<LocalDate> ofMonth(Matcher parts) {
        if (parts.group(1) != null) {
            int back = Integer.parseInt(parts.group(1));
            return date -> date.getDayOfMonth() == date.lengthOfMonth() - back;
        }
        int day = Long.numberOfTrailingZeros(CronField.DAY_OF_MONTH.parse(parts.group(2)));
        return date ->
                day <= date.lengthOfMonth()
                        && date.equals(
                                nearestWeekday(
                                        date.withDayOfMonth(
                                                day == CronField.LAST_DAY
                                                        ? date.lengthOfMonth()
                                                        : day)));
    }

    /* It stays within the month. */
    private static LocalDate nearestWeekday(LocalDate date) {
        return date.plusDays(
                switch (date.getDayOfWeek()) {
                    case SATURDAY -> date.getDayOfMonth() == 1 ? 2 : -1;
                    case SUNDAY -> date.getDayOfMonth() == date.lengthOfMonth() ? -2 : 1;
                    default -> 0;
                });
    }

    private static Predicate<LocalDate> ofWeek(Matcher parts) {
        String nth = parts.group(2);
        if (parts.group(1).matches("\\d*") || (nth != null && !nth.matches("[1-5]"))) {
            throw CronField.DAY_OF_WEEK.wrong(
                    "has '"
                            + Fields.shortened(parts.group())
                            + "'; write MON#1 to MON#5 or MONL, with a name, because Quartz and Spring number the days differently");
        }
        int weekday = Long.numberOfTrailingZeros(CronField.DAY_OF_WEEK.parse(parts.group(1)));
        return date ->
                weekday(date) == weekday
                        && (nth == null
                                ? date.getDayOfMonth() + WEEK > date.lengthOfMonth()
                                : (date.getDayOfMonth() - 1) / WEEK + 1 == Integer.parseInt(nth));
    }

    private static int weekday(LocalDate date) {
        return date.getDayOfWeek().getValue() % WEEK;
    }

    boolean has(LocalDate date) {
        boolean plain =
                field == CronField.DAY_OF_WEEK
                        ? has(weekday(date))
                        : has(date.getDayOfMonth())
                                || (has(CronField.LAST_DAY)
                                        && date.getDayOfMonth() == date.lengthOfMonth());
        return plain || (!counted.isEmpty() && counted.stream().anyMatch(day -> day.test(date)));
    }

    private boolean has(int value) {
        return (values >>> value & 1) != 0;
    }
}
