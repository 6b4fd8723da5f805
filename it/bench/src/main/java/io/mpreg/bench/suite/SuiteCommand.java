package io.mpreg.bench.suite;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.WorkloadSpec;
import io.mpreg.bench.Workloads;
import io.mpreg.bench.report.Line;
import io.mpreg.bench.report.Run;
import io.mpreg.bench.report.RunFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The command {@code it/bench/bench all}. It checks its options and files before the first workload
 * starts.
 */
public final class SuiteCommand {

    public static final Set<String> VALUED =
            Set.of("--peers", "--only", "--out", "--compare", "--baseline", "--tolerance");
    public static final Set<String> FLAGS = Set.of("--quick", "--store");

    private static final Duration QUICK_LIMIT = Duration.ofMinutes(4);
    private static final Duration FULL_LIMIT = Duration.ofHours(3);

    private final Path root;
    private final Path state;
    private final PrintStream out;
    private final Options options;
    private final List<WorkloadSpec> workloads;

    /** Prepares a command that keeps the files of full runs in the folder {@code state}. */
    public SuiteCommand(Path root, Path state, PrintStream out, List<String> args) {
        this.root = root;
        this.state = state;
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

    /** Returns the user's folder for full runs, which survives a clean build and a new checkout. */
    public static Path stateFolder() {
        String home = System.getenv().getOrDefault("XDG_STATE_HOME", "");
        return (home.isBlank()
                        ? Path.of(System.getProperty("user.home"), ".local/state")
                        : Path.of(home))
                .resolve("mpreg-bench");
    }

    /** Runs the command, and returns whether it found no failure. */
    public boolean run() throws IOException, InterruptedException {
        checkOptions();
        Optional<Double> tolerance = options.value("--tolerance").map(SuiteCommand::factor);
        Optional<Path> compared = file("--compare");
        List<Run> given = compared.isPresent() ? RunFile.read(compared.get()) : List.of();
        boolean quick = options.quick() || given.stream().anyMatch(Run::isQuick);
        compared.ifPresent(file -> checkLength(file, given, quick));

        boolean store = options.flags().contains("--store");
        boolean chosen = file("--baseline").isPresent();
        Path baselineFile =
                file("--baseline")
                        .orElse(
                                quick
                                        ? root.resolve("it/bench/results/quick-baseline.txt")
                                        : state.resolve("baseline.txt"));
        List<Run> baseline =
                chosen && !store ? RunFile.read(baselineFile) : RunFile.readIfPresent(baselineFile);
        checkLength(baselineFile, baseline, quick);

        List<Run> runs = compared.isPresent() ? selected(given) : measure(baselineFile);
        out.println("\nbaseline: " + baselineFile + (baseline.isEmpty() ? " has no runs yet" : ""));
        baseline.stream().map(SuiteCommand::origin).distinct().forEach(out::println);
        out.println();
        boolean passed = new Comparison(baseline, tolerance, out).print(workloads, runs);

        // The first full run of a workload becomes its baseline, so slow drift adds up until it is
        // seen.
        boolean nightly = !quick && !chosen && compared.isEmpty();
        List<Run> kept =
                runs.stream()
                        .filter(Run::succeeded)
                        .filter(
                                run ->
                                        store
                                                || (nightly
                                                        && baseline.stream()
                                                                .noneMatch(run::repeats)))
                        .toList();
        if (!kept.isEmpty()) {
            RunFile.write(baselineFile, RunFile.merge(baseline, kept));
            out.println("stored " + kept.size() + " run(s) in " + baselineFile);
        }
        return passed;
    }

    private List<Run> selected(List<Run> given) {
        List<String> names = workloads.stream().map(WorkloadSpec::name).toList();
        return RunFile.merge(List.of(), given).stream()
                .filter(run -> names.contains(run.workload()))
                .toList();
    }

    private List<Run> measure(Path baselineFile) throws IOException, InterruptedException {
        Path file =
                file("--out")
                        .orElse(
                                options.quick()
                                        ? root.resolve("it/bench/target/quick.txt")
                                        : state.resolve("latest.txt"));
        if (file.toAbsolutePath().normalize().equals(baselineFile.toAbsolutePath().normalize())) {
            throw new UsageException(
                    file + " is both the baseline and the output; choose another --out");
        }
        List<Run> existing =
                options.value("--only").isPresent() ? RunFile.readIfPresent(file) : List.of();
        checkLength(file, existing, options.quick());
        try {
            RunFile.write(file, existing);
        } catch (IOException e) {
            throw new UsageException("cannot write " + file + ": " + e);
        }
        List<Run> runs = new ArrayList<>();
        for (WorkloadSpec spec : workloads) {
            System.err.println(
                    "== "
                            + spec.name()
                            + " ("
                            + (runs.size() + 1)
                            + " of "
                            + workloads.size()
                            + ")");
            Run run =
                    new WorkloadProcess(root, spec, options)
                            .run(options.quick() ? QUICK_LIMIT : FULL_LIMIT);
            out.print(run);
            runs.add(run);
            RunFile.write(file, RunFile.merge(existing, runs));
        }
        out.println("\nlines: " + file);
        return runs;
    }

    private void checkOptions() {
        if (file("--compare").isPresent()
                && (file("--out").isPresent()
                        || options.value("--peers").isPresent()
                        || !options.settings().isEmpty())) {
            throw new UsageException(
                    "--compare runs nothing, so it takes no --out, --peers or --set");
        }
        String command = options.value("--only").orElse("all");
        options.checkPeers(
                command,
                workloads.stream().flatMap(spec -> spec.peers().stream()).distinct().toList());
        for (String key : options.settings().keySet()) {
            if (!key.equals("on")) {
                throw new UsageException(
                        "all takes only --set on; give '" + key + "' to a single workload");
            }
            options.choice("on", "liberty", "wildfly");
            if (workloads.stream().noneMatch(WorkloadSpec::choosesServer)) {
                throw new UsageException(
                        command + " has no choice of servers, so it takes no --set on");
            }
        }
    }

    private static void checkLength(Path file, List<Run> runs, boolean quick) {
        if (runs.stream().anyMatch(run -> run.isQuick() != quick)) {
            throw new UsageException(
                    file
                            + " has "
                            + (quick ? "full" : "quick")
                            + " runs; quick runs are compared only with quick ones");
        }
    }

    private static double factor(String text) {
        if (!text.matches("[1-9]\\d*(\\.\\d+)?")) {
            throw new UsageException(
                    "--tolerance takes a factor from 1, such as 1.5, not '" + text + "'");
        }
        return Double.parseDouble(text);
    }

    private static String origin(Run run) {
        Line header = run.header();
        return "  commit "
                + header.text("commit")
                + ", "
                + header.text("date")
                + ", "
                + header.text("processor");
    }

    private Optional<Path> file(String option) {
        return options.value(option).map(Path::of);
    }
}
