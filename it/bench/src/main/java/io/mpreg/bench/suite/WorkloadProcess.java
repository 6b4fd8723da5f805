package io.mpreg.bench.suite;

import io.mpreg.bench.ChildProcesses;
import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.WorkloadSpec;
import io.mpreg.bench.report.Line;
import io.mpreg.bench.report.Run;
import io.mpreg.bench.report.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One workload in a JVM of its own. */
final class WorkloadProcess {

    private final Path root;
    private final WorkloadSpec spec;
    private final Options options;
    private final List<String> peers;

    WorkloadProcess(Path root, WorkloadSpec spec, Options options, List<String> peers) {
        this.peers = peers;
        this.root = root;
        this.spec = spec;
        this.options = options;
    }

    /** Runs the workload. A failure is the outcome of the returned run. */
    Run run(Duration limit) throws IOException, InterruptedException {
        Path output =
                Files.createDirectories(root.resolve("it/bench/target/suite"))
                        .resolve(spec.name() + ".txt");
        ProcessBuilder builder =
                new ProcessBuilder(command())
                        .redirectOutput(output.toFile())
                        .redirectError(ProcessBuilder.Redirect.INHERIT);
        // All workloads measure one build, even if a source changes meanwhile.
        builder.environment().put("BENCH_BUILT", "true");
        long begun = System.nanoTime();
        String outcome = await(builder.start(), limit);
        Run run =
                new Run(
                        new Line(
                                Line.Kind.RUN,
                                Map.of(
                                        "workload",
                                        spec.name(),
                                        "quick",
                                        options.quick(),
                                        "on",
                                        on())));
        try {
            run = RunFile.read(output).get(0);
        } catch (UsageException e) {
            outcome = outcome.equals(Run.OK) ? String.valueOf(e.getMessage()) : outcome;
        }
        run.add(Run.end(spec.name(), outcome, Duration.ofNanos(System.nanoTime() - begun)));
        return run;
    }

    private static String await(Process process, Duration limit) throws InterruptedException {
        if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
            ChildProcesses.end(process);
            return "stopped at its limit of " + limit.toSeconds() + " s";
        }
        return process.exitValue() == 0 ? Run.OK : "exit code " + process.exitValue();
    }

    private String on() {
        return spec.choosesServer()
                ? options.settings().getOrDefault("on", spec.server())
                : spec.server();
    }

    private List<String> command() {
        List<String> command =
                new ArrayList<>(List.of(root.resolve("it/bench/bench").toString(), spec.name()));
        command.addAll(List.of("--peers", peers.isEmpty() ? "none" : String.join(",", peers)));
        if (options.quick()) {
            command.add("--quick");
        }
        if (spec.choosesServer()) {
            command.addAll(List.of("--set", "on=" + on()));
        }
        options.settings()
                .forEach(
                        (key, value) -> {
                            if (!key.equals("on") && spec.hasSetting(key)) {
                                command.addAll(List.of("--set", key + "=" + value));
                            }
                        });
        return command;
    }
}
