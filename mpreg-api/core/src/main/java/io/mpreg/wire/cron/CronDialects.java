package io.mpreg.wire.cron;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The expressions that mean something else in other schedulers. Each method takes one in upper
 * case, with single blanks.
 */
final class CronDialects {
    private static final String AWS =
            "may be written for AWS, with the minute first and the year last; leave the year out, and name the weekdays";

    private CronDialects() {}

    /** Returns the reason why an expression of another scheduler cannot be read. */
    static Optional<String> refusal(String text) {
        String[] fields = text.split(" ", -1);
        if (text.equals("-")) {
            return Optional.of("turns a schedule off in Spring; pause or remove the schedule");
        }
        if (text.matches("(CRON_)?TZ=.*")) {
            return Optional.of("begins with a time zone; give that as zone");
        }
        if (text.matches("(@?EVERY |RATE\\().*")) {
            return Optional.of("is an interval; use everyMs");
        }
        if (text.startsWith("CRON(")
                || (fields.length == 6
                        && (fields[5].matches("\\d{4}.*")
                                || (fields[4].equals("?")
                                        && (fields[2].matches("2[4-9]|3[01]|.*[LW]")
                                                || fields[3].matches("[A-Z]{3}.*")))
                                || (fields[2].equals("?") && fields[4].matches("\\dL"))
                                || fields[4].matches(".*(#|MON|TUE|WED|THU|FRI|SAT|SUN).*")))) {
            return Optional.of(AWS);
        }
        if (text.matches(".*\\bH\\b.*")) {
            return Optional.of("has Jenkins' H; choose a number");
        }
        if (fields.length == 7 && !fields[6].equals("*")) {
            return Optional.of(
                    "has a year as its seventh field; leave that out, or delay a message for a single date");
        }
        return fields.length == 7 && hasNumber(fields[5])
                ? Optional.of(
                        "has Quartz's year, and Quartz counts Sunday as 1; name the weekdays, as in MON-FRI")
                : Optional.empty();
    }

    /** Returns the other meaning of an expression that is valid here. */
    static Optional<String> otherMeaning(String text, boolean eitherDay) {
        String[] fields = text.split(" ", -1);
        if (fields.length == 5) {
            if (fields[4].matches("(.*,)?(\\w+|SUN\\w*-\\w+)/.*")) {
                return Optional.of(
                        "has a step in its weekdays, which Kubernetes counts from Sunday to Saturday; list them");
            }
            if (fields[2].equals("?") && hasNumber(fields[4])) {
                return Optional.of(
                        "counts Sunday as 0, but AWS as 1; name the weekdays, as in MON-FRI");
            }
            boolean both =
                    Stream.of(fields[2], fields[4]).noneMatch(field -> field.matches("[*?](/1)?"));
            return both && !eitherDay && !text.matches(".*(#|W |L$|L-).*")
                    ? Optional.of(
                            "is due when both day fields match, but in Kubernetes when either does; for that, write 1-31 or 0-6 for the star")
                    : Optional.empty();
        }
        if (fields[2].equals("?") || fields[4].equals("?")) {
            return Optional.of("is read with the second first, but " + AWS);
        }
        if (eitherDay) {
            return Optional.of(
                    "is due when either day field matches, but in Spring only when both do; write a first Monday as ? * MON#1");
        }
        if (fields[5].matches(".*/[2-7].*")) {
            return Optional.of(
                    "has a step in its weekdays, which Quartz and Spring count differently; list them");
        }
        return fields[3].equals("?") && hasNumber(fields[5])
                ? Optional.of(
                        "counts Sunday as 0, but Quartz as 1; name the weekdays, as in MON-FRI")
                : Optional.empty();
    }

    private static boolean hasNumber(String weekdays) {
        return weekdays.matches("(.*[,-])?\\d.*");
    }
}
