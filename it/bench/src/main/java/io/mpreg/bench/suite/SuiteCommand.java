package io.mpreg.bench.suite;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.WorkloadSpec;
import io.mpreg.bench.Workloads;
import io.mpreg.bench.report.Run;
import io.mpreg.bench.report.RunFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The command {@code it/bench/bench all}. It runs each workload once, or by turns with another
 * build. It checks its options before the first workload starts.
 */
public final class SuiteCommand {

    public static final Set<String> VALUED =
            Set.of("--peers", "--only", "--out", "--against", "--tolerance");
    public static final Set<String> FLAGS = Set.of("--quick");

    private static final Duration QUICK_LIMIT = Duration.ofMinutes(4);
    private static final Duration FULL_LIMIT = Duration.ofHours(3);
    private static final double TOLERANCE = 1.1;
    private static final int MIN_PAIRS = 3;

    /** The pairs that a build must lose in a row to be worse. */
    private static final int MAX_PAIRS = 10;

    private final Path root;
    private final PrintStream out;
    private final Options options;
    private final List<WorkloadSpec> workloads;
    private final List<String> failed = new ArrayList<>();

    public SuiteCommand(Path root, PrintStream out, List<String> args) {
        this.root = root;
        this.out = out;
        options = Options.parse(args, VALUED, FLAGS);
        workloads =
                options.value("--only")
                        .map(
                                names ->
                                        Options.names(names).stream()
                                                .distinct()
                                                .map(Workloads::named)
                                                .toList())
                        .orElse(Workloads.ALL);
    }

    /** Runs the command, and returns whether it found no failure. */
    public boolean run() throws IOException, InterruptedException {
        checkOptions();
        Optional<Path> other = options.value("--against").map(SuiteCommand::builtClone);
        if (other.isPresent()) {
            compare(
                    other.get(),
                    options.value("--tolerance").map(SuiteCommand::factor).orElse(TOLERANCE));
        } else {
            measure();
        }
        out.println(
                failed.isEmpty()
                        ? "PASSED"
                        : "FAILED; repeat with --only " + String.join(",", failed));
        return failed.isEmpty();
    }

    private void measure() throws IOException, InterruptedException {
        Path file =
                options.value("--out")
                        .map(Path::of)
                        .orElse(
                                root.resolve("it/bench/target")
                                        .resolve(options.quick() ? "quick.txt" : "full.txt"));
        List<Run> existing =
                options.value("--only").isPresent() ? RunFile.readIfPresent(file) : List.of();
        try {
            RunFile.write(file, existing);
        } catch (IOException e) {
            throw new UsageException("cannot write " + file + ": " + e);
        }
        List<Run> runs = new ArrayList<>();
        for (WorkloadSpec spec : workloads) {
            Run run = run(root, spec, spec.peers().stream().filter(options::measures).toList());
            out.print(run);
            runs.add(run);
            RunFile.write(file, RunFile.merge(existing, runs));
        }
        out.println("\nlines: " + file);
        for (Run run : runs) {
            out.printf(
                    "%-24s %5d s  %s%n",
                    run.workload(),
                    run.seconds(),
                    run.succeeded() ? "ran" : "FAILED: " + run.outcome());
            if (!run.succeeded()) {
                failed.add(run.workload());
            }
        }
    }

    private void compare(Path other, double tolerance) throws IOException, InterruptedException {
        boolean compared = false;
        for (WorkloadSpec spec : workloads) {
            out.println(spec.name());
            Comparison comparison = new Comparison(tolerance);
            if (!holds(spec, other, comparison)) {
                failed.add(spec.name());
            }
            compared |= comparison.pairs() >= MIN_PAIRS;
        }
        if (!compared && failed.isEmpty()) {
            out.println("no figure was compared");
            workloads.forEach(spec -> failed.add(spec.name()));
        }
    }

    /** Runs pairs for as long as a metric looks worse. The builds go first in turn. */
    private boolean holds(WorkloadSpec spec, Path other, Comparison comparison)
            throws IOException, InterruptedException {
        do {
            boolean otherFirst = comparison.pairs() % 2 == 0;
            Run first = run(otherFirst ? other : root, spec, List.of());
            Run second = run(otherFirst ? root : other, spec, List.of());
            Run old = otherFirst ? first : second;
            Run own = otherFirst ? second : first;
            if (!own.succeeded() || !old.succeeded()) {
                out.println(
                        own.succeeded()
                                ? "  not compared: the other build ended with " + old.outcome()
                                : "  FAILED: " + own.outcome());
                return own.succeeded();
            }
            comparison.add(old, own);
        } while (!comparison.isEmpty()
                && comparison.pairs() < (comparison.isWorse() ? MAX_PAIRS : MIN_PAIRS));
        comparison.print(out);
        return !comparison.isWorse();
    }

    private Run run(Path clone, WorkloadSpec spec, List<String> peers)
            throws IOException, InterruptedException {
        System.err.printf(
                "== %s (%d of %d) in %s%n",
                spec.name(), workloads.indexOf(spec) + 1, workloads.size(), clone);
        return new WorkloadProcess(clone, spec, options, peers)
                .run(options.quick() ? QUICK_LIMIT : FULL_LIMIT);
    }

    private void checkOptions() {
        boolean compares = options.value("--against").isPresent();
        for (String option : compares ? List.of("--out", "--peers") : List.of("--tolerance")) {
            if (options.value(option).isPresent()) {
                throw new UsageException(
                        option
                                + " has no effect "
                                + (compares ? "with" : "without")
                                + " --against");
            }
        }
        String command = options.value("--only").orElse("all");
        options.checkPeers(
                command,
                workloads.stream().flatMap(spec -> spec.peers().stream()).distinct().toList());
        for (String key : options.settings().keySet()) {
            if (workloads.stream().noneMatch(spec -> spec.hasSetting(key))) {
                throw new UsageException(command + " has no setting '" + key + "'");
            }
        }
        options.choice("on", "liberty", "wildfly");
    }

    private static Path builtClone(String folder) {
        Path clone = Path.of(folder).toAbsolutePath();
        if (!Files.exists(clone.resolve("it/bench/target/built"))) {
            throw new UsageException(
                    clone + " is not a built clone of MPREG; run it/bench/build there first");
        }
        return clone;
    }

    private static double factor(String text) {
        if (!text.matches("[1-9]\\d*(\\.\\d+)?")) {
            throw new UsageException(
                    "--tolerance takes a factor from 1, such as 1.5, not '" + text + "'");
        }
        return Double.parseDouble(text);
    }
}
