package io.mpreg.bench;

import io.mpreg.bench.page.ReportCommand;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Run;
import io.mpreg.bench.server.QuickStart;
import io.mpreg.bench.suite.SuiteCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The command {@code it/bench/bench}. It exits with 1 for a failure and 2 for a wrong use. */
public final class BenchCommand {

    private static final String USAGE =
            """
            usage: it/bench/bench <workload> [--peers all|none|name,...] [--quick] [--set key=value ...]
                   it/bench/bench all [--quick] [--only name,...] [--set ...] [--peers ...] [--out FILE]
                   it/bench/bench all [--quick] [--only name,...] [--set ...] --against CLONE [--tolerance FACTOR]
                   it/bench/bench report [FILE ...]
            workloads:\s""";

    private BenchCommand() {}

    public static void main(String[] args) throws Exception {
        // The threads of clients and peers must not keep a failed run alive.
        Thread.currentThread()
                .setUncaughtExceptionHandler(
                        (thread, failure) -> {
                            failure.printStackTrace();
                            System.exit(1);
                        });
        System.exit(run(Path.of(args[0]), List.of(args).subList(1, args.length)));
    }

    private static int run(Path root, List<String> args) throws Exception {
        if (args.contains("--help")) {
            System.out.println(USAGE + Workloads.names());
            return 0;
        }
        try {
            List<String> words =
                    Options.parse(args, SuiteCommand.VALUED, SuiteCommand.FLAGS).words();
            if (!words.isEmpty() && words.get(0).equalsIgnoreCase("report")) {
                new ReportCommand(root, System.err).run(args);
                return 0;
            }
            if (words.size() != 1) {
                throw new UsageException("exactly one workload is needed");
            }
            ChildProcesses.endWithThisJvm();
            if (words.get(0).equalsIgnoreCase("all")) {
                return new SuiteCommand(root, System.out, args).run() ? 0 : 1;
            }
            measure(
                    root,
                    Workloads.named(words.get(0)),
                    Options.parse(args, Set.of("--peers"), Set.of("--quick")));
            return 0;
        } catch (UsageException e) {
            System.err.println("bench: " + e.getMessage());
            System.err.println(USAGE + Workloads.names());
            return 2;
        }
    }

    private static void measure(Path root, WorkloadSpec spec, Options given) throws Exception {
        spec.check(given);
        Options options = spec.withServer(given);
        long begun = System.nanoTime();
        System.out.println(RunHeader.of(root, spec, options));
        if (options.quick()) {
            QuickStart.enable(root, spec.quickStart());
        }
        spec.factory().apply(root).measure(options, new Lines(System.out, System.err, spec.name()));
        System.out.println(
                Run.end(spec.name(), Run.OK, Duration.ofNanos(System.nanoTime() - begun)));
    }
}
