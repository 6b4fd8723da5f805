package io.mpreg.engine.alert;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A receiver that a timer will delete unless it returns. Receivers that are meant to be short-lived
 * look like any other, so all of one subject share an alert, and a node has few such alerts.
 *
 * @param subject the queue of a group, or the common prefix of the queues of one owner's names
 * @param receiver its name in quotes, fit for the log
 * @param remedy the way to keep it
 * @param leftMs the time until its deletion
 */
public record ExpiryNotice(String subject, String receiver, String remedy, long leftMs) {

    /** A shorter lifetime is set on purpose, and leaves an operator no time to act. */
    private static final long LEAST_IDLE_MS = Duration.ofMinutes(30).toMillis();

    private static final int MAX_SUBJECTS = 20;
    private static final int MAX_NAMED = 3;

    /** Returns whether a receiver has been unused for long enough to be announced. */
    public static boolean isDue(long idleMs, long lifetimeMs) {
        return idleMs >= Math.max(LEAST_IDLE_MS, lifetimeMs / 2);
    }

    /** Reports the subjects whose receivers go first. */
    public static void report(Stream<ExpiryNotice> all, Alerts.Readings readings) {
        Map<String, List<ExpiryNotice>> bySubject =
                all.sorted(
                                Comparator.comparingLong(ExpiryNotice::leftMs)
                                        .thenComparing(ExpiryNotice::receiver))
                        .collect(
                                Collectors.groupingBy(
                                        ExpiryNotice::subject,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        bySubject.entrySet().stream()
                .limit(MAX_SUBJECTS)
                .forEach(
                        one ->
                                readings.add(
                                        AlertType.EXPIRING,
                                        one.getKey(),
                                        one.getValue().size(),
                                        describe(one.getValue())));
    }

    private static String describe(List<ExpiryNotice> all) {
        ExpiryNotice first = all.getFirst();
        long minutes = Duration.ofMillis(Math.max(0, first.leftMs)).toMinutes();
        return all.stream()
                        .limit(MAX_NAMED)
                        .map(ExpiryNotice::receiver)
                        .collect(Collectors.joining(", "))
                + (all.size() > MAX_NAMED ? " and " + (all.size() - MAX_NAMED) + " more" : "")
                + (all.size() > 1 ? ", the first in " : " in ")
                + (minutes < 120 ? minutes + " min" : minutes / 60 + " h")
                + ". It misses the messages from then on. If it will return, "
                + first.remedy;
    }
}
