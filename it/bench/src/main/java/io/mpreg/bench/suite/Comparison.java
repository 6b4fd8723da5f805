package io.mpreg.bench.suite;

import io.mpreg.bench.WorkloadSpec;
import io.mpreg.bench.report.Line;
import io.mpreg.bench.report.Run;
import io.mpreg.bench.server.StartMode;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The table that compares the ratios of runs with those of a baseline. */
final class Comparison {

    private static final double FULL_TOLERANCE = 1.3;
    private static final double QUICK_TOLERANCE = 1.6;

    /**
     * The further factor for servers without warm-up, and for another processor or peer version.
     */
    private static final double WIDER = 1.5;

    private static final String ROW = "%-62s %9s %9s %9s  %s%n";

    private final List<Run> baseline;
    private final Optional<Double> tolerance;
    private final PrintStream out;
    private final Map<Verdict, Integer> counts = new TreeMap<>();
    private final Set<String> failed = new LinkedHashSet<>();

    /** The identity of a ratio within its run. */
    private record Key(String metric, String peer, Map<String, String> settings) {

        static Key of(Line ratio) {
            Map<String, String> settings = ratio.settings();
            settings.remove("guarantee");
            return new Key(ratio.metric(), ratio.peer(), settings);
        }

        /** Returns a name with only the settings that tell this ratio from others. */
        String label(Set<Key> all) {
            Map<String, String> own = new TreeMap<>(settings);
            own.entrySet()
                    .removeIf(
                            setting ->
                                    all.stream()
                                            .allMatch(
                                                    other ->
                                                            other.settings
                                                                    .entrySet()
                                                                    .contains(setting)));
            return "  "
                    + metric
                    + " / "
                    + peer
                    + (own.isEmpty() ? "" : " " + own.getOrDefault("way", own.toString()));
        }
    }

    Comparison(List<Run> baseline, Optional<Double> tolerance, PrintStream out) {
        this.baseline = baseline;
        this.tolerance = tolerance;
        this.out = out;
    }

    /** Prints the table, and returns whether all workloads ran and held their ratios. */
    boolean print(List<WorkloadSpec> workloads, List<Run> runs) {
        out.printf(ROW, "workload, MPREG / peer", "baseline", "now", "limit", "verdict");
        for (WorkloadSpec spec : workloads) {
            List<Run> own =
                    runs.stream().filter(run -> run.workload().equals(spec.name())).toList();
            if (own.isEmpty()) {
                failed.add(spec.name());
                out.printf(ROW, spec.name(), "", "", "", "FAILED: not in the file");
            }
            own.forEach(run -> workload(spec, run));
        }
        long seconds = runs.stream().mapToLong(Run::seconds).sum();
        out.printf(
                "%n%s of %s workloads ran in %s min %s s; ratios: %s%n",
                runs.stream().map(Run::workload).distinct().count(),
                workloads.size(),
                seconds / 60,
                seconds % 60,
                counts.isEmpty()
                        ? "none"
                        : counts.entrySet().stream()
                                .map(count -> count.getValue() + " " + count.getKey())
                                .collect(Collectors.joining(", ")));
        out.println(
                failed.isEmpty()
                        ? "PASSED"
                        : "FAILED; repeat with --only " + String.join(",", failed));
        return failed.isEmpty();
    }

    private void workload(WorkloadSpec spec, Run run) {
        String title =
                spec.name()
                        + (run.on().isEmpty() ? "" : " on " + run.on())
                        + ", "
                        + run.seconds()
                        + " s";
        out.printf(ROW, title, "", "", "", run.succeeded() ? "ran" : "FAILED: " + run.outcome());
        if (!run.succeeded()) {
            failed.add(spec.name());
            return;
        }
        run.skipped().forEach((peer, reason) -> out.println("  without " + peer + ": " + reason));
        Run earlier =
                baseline.stream()
                        .filter(one -> one.repeats(run) && one.succeeded())
                        .reduce((first, second) -> second)
                        .orElse(new Run(run.header()));
        Map<Key, Line> before = ratios(earlier);
        Map<Key, Line> now = ratios(run);
        Set<Key> keys = new LinkedHashSet<>(before.keySet());
        keys.addAll(now.keySet());
        for (Key key : keys) {
            Line old = before.get(key);
            Line fresh = now.get(key);
            String limit = "";
            Verdict verdict;
            if (fresh == null) {
                verdict = run.lacks(key.peer()) ? Verdict.NO_PEER : Verdict.VANISHED;
            } else if (old == null) {
                verdict = Verdict.NO_BASELINE;
            } else {
                double factor = tolerance.orElse(tolerance(spec, earlier, run, key.peer()));
                verdict = Verdict.of(old, fresh, factor);
                limit =
                        old.isRate()
                                ? "> " + text(old.median() / factor)
                                : "< " + text(old.median() * factor);
            }
            out.printf(
                    ROW,
                    key.label(keys),
                    old == null ? "" : text(old.median()),
                    fresh == null ? "" : text(fresh.median()),
                    limit,
                    verdict);
            counts.merge(verdict, 1, Integer::sum);
            if (verdict.fails()) {
                failed.add(spec.name());
            }
        }
    }

    private static double tolerance(WorkloadSpec spec, Run earlier, Run run, String peer) {
        double factor = run.isQuick() ? QUICK_TOLERANCE : FULL_TOLERANCE;
        if (run.isQuick() && spec.quickStart() == StartMode.BRIEF) {
            factor *= WIDER;
        }
        boolean alike =
                run.header().text("processor").equals(earlier.header().text("processor"))
                        && version(run, peer).equals(version(earlier, peer));
        return alike ? factor : factor * WIDER;
    }

    private static String version(Run run, String peer) {
        return run.lines(Line.Kind.RESULT).stream()
                .filter(line -> line.peer().equals(peer))
                .map(line -> line.settings().getOrDefault("version", ""))
                .findFirst()
                .orElse("");
    }

    private static Map<Key, Line> ratios(Run run) {
        Map<Key, Line> ratios = new LinkedHashMap<>();
        run.lines(Line.Kind.RATIO).forEach(ratio -> ratios.put(Key.of(ratio), ratio));
        return ratios;
    }

    private static String text(double ratio) {
        return String.format(Locale.ROOT, "%.2f", ratio);
    }
}
