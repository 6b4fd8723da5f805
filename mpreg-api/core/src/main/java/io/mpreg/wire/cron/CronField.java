package io.mpreg.wire.cron;

import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.Fields;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.Locale;

/** A field of a cron expression, which reads its text into a set of values, one bit for each. */
enum CronField {
    SECOND(0, 59),
    MINUTE(0, 59),
    HOUR(0, 23),
    DAY_OF_MONTH(1, 31),
    MONTH(1, 12),
    DAY_OF_WEEK(0, 7);

    /** The bit among the days of the month that stands for the last one. */
    static final int LAST_DAY = 0;

    private static final int WEEK = 7;
    private static final int SHORT_NAME = 3;

    private final int least;
    private final int most;

    CronField(int least, int most) {
        this.least = least;
        this.most = most;
    }

    /** Reads a list of values, ranges and steps in upper case. Sunday is bit 0. */
    long parse(String text) {
        long values = 0;
        for (String item : text.split(",", -1)) {
            values |= this == DAY_OF_MONTH && item.equals("L") ? 1L << LAST_DAY : item(item);
        }
        return values;
    }

    private long item(String item) {
        int slash = item.indexOf('/');
        String range = slash < 0 ? item : item.substring(0, slash);
        int step = slash < 0 ? 1 : step(item.substring(slash + 1));
        if (range.equals("*") || range.equals("?")) {
            return values(least, most, step);
        }
        int dash = range.indexOf('-');
        if (dash >= 0) {
            return values(value(range.substring(0, dash)), value(range.substring(dash + 1)), step);
        }
        return values(value(range), slash < 0 ? value(range) : most, step);
    }

    /* A range such as FRI-MON or 22-2 goes round the end. */
    private long values(int first, int last, int step) {
        int cycle = this == DAY_OF_WEEK ? WEEK : most - least + 1;
        long values = 0;
        for (int value = first; value <= (last < first ? last + cycle : last); value += step) {
            values |= 1L << (least + (value - least) % cycle);
        }
        return values;
    }

    private int step(String text) {
        int step = number(text);
        if (step < 1 || step > most - least + 1) {
            throw wrong(
                    "has the step '"
                            + Fields.shortened(text)
                            + "', which must be from 1 to "
                            + (most - least + 1)
                            + "; for other intervals use everyMs");
        }
        return step;
    }

    private int value(String text) {
        Enum<?>[] names = this == MONTH ? Month.values() : DayOfWeek.values();
        boolean named = this == MONTH || this == DAY_OF_WEEK;
        for (int i = 0; named && text.length() >= SHORT_NAME && i < names.length; i++) {
            if (names[i].name().startsWith(text)) {
                return i + 1;
            }
        }
        int value = number(text);
        if (value < least || value > most) {
            throw wrong(
                    "has '"
                            + Fields.shortened(text)
                            + "', which must be from "
                            + least
                            + " to "
                            + most
                            + (named
                                    ? " or a name such as " + (this == MONTH ? "JAN" : "MON")
                                    : ""));
        }
        return value;
    }

    /** Returns the value of up to four digits, and -1 for any other text. */
    private static int number(String text) {
        return text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : -1;
    }

    MpregRequestException wrong(String fault) {
        return MpregRequestException.field(
                "cron", "the " + name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + fault);
    }
}
