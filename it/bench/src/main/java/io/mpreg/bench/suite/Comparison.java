package io.mpreg.bench.suite;

import io.mpreg.bench.report.Line;
import io.mpreg.bench.report.Run;
import io.mpreg.bench.report.Series;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The results of one workload in two builds that run by turns. */
final class Comparison {

    private static final String ROW = "  %-56s %10s %10s %22s  %s%n";

    /** Rates, times and sizes. Other results, such as the faults of a check, are not compared. */
    private static final String MEASURED = ".*_(second|s|ms|us|ns|bytes|mib)";

    private final double tolerance;
    private final Map<Key, Metric> metrics = new LinkedHashMap<>();
    private final Set<String> unmatched = new TreeSet<>();
    private int pairs;

    /** The identity of a result within its run. */
    private record Key(String metric, Map<String, String> settings) {

        /** Returns a name with only the settings that tell it from others of its metric. */
        String label(Set<Key> all) {
            Map<String, String> own = new TreeMap<>(settings);
            own.entrySet()
                    .removeIf(
                            setting ->
                                    all.stream()
                                            .filter(other -> other.metric.equals(metric))
                                            .allMatch(
                                                    other ->
                                                            other.settings
                                                                    .entrySet()
                                                                    .contains(setting)));
            return metric + (own.isEmpty() ? "" : " " + own);
        }
    }

    private record Metric(Series other, Series own, Series gains) {}

    Comparison(double tolerance) {
        this.tolerance = tolerance;
    }

    /** Adds a pair of runs. Only results with the same metric and settings are compared. */
    void add(Run other, Run own) {
        pairs++;
        Map<Key, Line> before = results(other);
        results(own)
                .forEach(
                        (key, now) -> {
                            Line old = before.remove(key);
                            if (old == null) {
                                unmatched.add(key.metric());
                            } else {
                                add(key, old, now);
                            }
                        });
        before.keySet().forEach(key -> unmatched.add(key.metric()));
    }

    private void add(Key key, Line old, Line now) {
        Metric metric =
                metrics.computeIfAbsent(
                        key, first -> new Metric(new Series(), new Series(), new Series()));
        metric.other.add(old.median());
        metric.own.add(now.median());
        metric.gains.add(now.isRate() ? now.median() / old.median() : old.median() / now.median());
    }

    private static Map<Key, Line> results(Run run) {
        Map<Key, Line> results = new LinkedHashMap<>();
        for (Line line : run.lines(Line.Kind.RESULT)) {
            if (line.peer().isEmpty() && line.metric().matches(MEASURED) && line.median() > 0) {
                results.put(new Key(line.metric(), line.settings()), line);
            }
        }
        return results;
    }

    int pairs() {
        return pairs;
    }

    boolean isEmpty() {
        return metrics.isEmpty();
    }

    /** Returns whether a metric has been worse in every pair. */
    boolean isWorse() {
        return metrics.values().stream().anyMatch(metric -> verdict(metric) == Verdict.WORSE);
    }

    private Verdict verdict(Metric metric) {
        return metric.gains.rounds() < pairs ? Verdict.OK : Verdict.of(metric.gains, tolerance);
    }

    void print(PrintStream out) {
        if (isEmpty()) {
            out.println("  ran; it has no figure to compare");
        } else {
            out.printf(ROW, pairs + " pairs of runs", "other", "this", "gain", "verdict");
        }
        metrics.forEach(
                (key, metric) ->
                        out.printf(
                                ROW,
                                key.label(metrics.keySet()),
                                text(metric.other.median()),
                                text(metric.own.median()),
                                "%s (%s to %s)"
                                        .formatted(
                                                text(metric.gains.median()),
                                                text(metric.gains.min()),
                                                text(metric.gains.max())),
                                verdict(metric)));
        if (!unmatched.isEmpty()) {
            out.println(
                    "  not compared, because a run lacks them or has other settings: "
                            + String.join(", ", unmatched));
        }
    }

    private static String text(double value) {
        return String.format(Locale.ROOT, value < 100 ? "%.2f" : "%.0f", value);
    }
}
