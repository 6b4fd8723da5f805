package io.mpreg.bench.suite;

import static io.mpreg.bench.report.Outputs.besideNats;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workloads;
import io.mpreg.bench.report.Outputs;
import io.mpreg.bench.report.Run;
import io.mpreg.bench.report.RunFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The suite, with a script in place of the workloads. */
class SuiteCommandTest {

    private static final String QUICK = "'quick':true,'on':'liberty'";
    private static final String RATE = "calls_per_s";

    @TempDir Path root;
    @TempDir Path other;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    /* Each run takes the first of its workload's files, and the last one stays. */
    @BeforeEach
    void install() throws IOException {
        for (Path clone : List.of(root, other)) {
            script(
                    clone,
                    """
                    echo "$PWD $@" >>'%s/calls'
                    set -- $1.*; cat $1 2>/dev/null || exit 1; [ $# = 1 ] || rm $1"""
                            .formatted(root));
        }
        Files.createFile(
                Files.createDirectories(other.resolve("it/bench/target")).resolve("built"));
    }

    @ParameterizedTest
    @CsvSource({
        "calls_per_s, 950, ok, 3",
        "calls_per_s, 800, WORSE, 10",
        "calls_per_s, 1200, better, 3",
        "backups_per_second, 800, WORSE, 10",
        "latency_p50_us, 800, better, 3",
        "latency_p50_us, 1200, WORSE, 10"
    })
    void ratesMustNotFallAndLatenciesMustNotRise(
            String metric, double now, String verdict, int pairs) throws Exception {
        results(other, metric, 1000);
        results(root, metric, now);
        assertThat(all("--only rpc --against " + other))
                .contains(
                        ")  " + verdict,
                        pairs + " pairs",
                        verdict.equals("WORSE") ? "--only rpc" : "PASSED");
    }

    @Test
    void oneGoodPairClearsASuspicion() throws Exception {
        results(other, RATE, 1000);
        results(root, RATE, 500, 600, 500, 700, 1010, 500);
        assertThat(all("--only rpc --against " + other)).contains("5 pairs", "PASSED");
    }

    @Test
    void theBuildsGoFirstInTurnAndTheToleranceCanBeRaised() throws Exception {
        results(other, RATE, 1000);
        results(root, RATE, 800);
        assertThat(all("--only rpc --tolerance 1.5 --against " + other)).contains("PASSED");
        assertThat(Files.readAllLines(root.resolve("calls")))
                .extracting(call -> Path.of(call.split(" ")[0]))
                .containsExactly(other, root, root, other, other, root);
    }

    @Test
    void onlyAFailureOfThisBuildFailsAWorkload() throws Exception {
        results(root, RATE, 1);
        results(other, RATE, 1);
        assertThat(all("--only rpc,router --against " + other)).contains("FAILED: exit code 1");
        Files.writeString(
                root.resolve("router.0"), Outputs.run("router", QUICK, besideNats(RATE, 1)));
        assertThat(all("--only rpc,router --against " + other)).contains("not compared", "PASSED");
    }

    @Test
    void aComparisonOfNothingDoesNotPass() throws Exception {
        results(root, RATE, 1);
        assertThat(all("--only rpc --against " + other))
                .contains("no figure was compared", "FAILED");
        results(other, "latency_p50_us", 1);
        assertThat(all("--only rpc --against " + other))
                .contains("other settings: calls_per_s, latency_p50_us", "FAILED");
    }

    @Test
    void aFailureDoesNotStopTheRestAndCanBeRedone() throws Exception {
        results(root, RATE, 1);
        assertThat(all("--quick --out @lines")).contains("FAILED: exit code 1");
        assertThat(Files.readAllLines(root.resolve("calls"))).hasSameSizeAs(Workloads.ALL);

        // Saved as PowerShell on Windows would save it.
        Files.writeString(
                root.resolve("lines"),
                "\uFEFF" + Files.readString(root.resolve("lines")).replace("\n", "\r\n"),
                StandardCharsets.UTF_16LE);
        Files.writeString(root.resolve("kill.0"), Outputs.run("kill", QUICK, lines -> {}));
        assertThat(all("--quick --out @lines --only Kill")).contains("PASSED");
        assertThat(RunFile.read(root.resolve("lines")))
                .hasSameSizeAs(Workloads.ALL)
                .filteredOn(Run::succeeded)
                .hasSize(2);
    }

    @Test
    void damagedOutputFails() throws Exception {
        String whole = Outputs.run("rpc", QUICK, besideNats(RATE, 1));
        Files.writeString(root.resolve("rpc.0"), whole.substring(0, whole.length() - 5));
        assertThat(all("--only rpc")).contains("FAILED", "line 6: damaged");
    }

    @Test
    void optionsReachTheWorkloadsThatTakeThemOrAreRefused() throws Exception {
        Map.of(
                        "--peers nat", "no peer 'nat'",
                        "--set round=1", "'round'",
                        "--set on=tomcat", "'tomcat'",
                        "--only rcp", "'rcp'",
                        "--only router --set on=wildfly", "no setting 'on'",
                        "--against @absent", "not a built clone",
                        "--against @x --peers none", "--peers has no effect",
                        "--tolerance 2", "--tolerance has no effect")
                .forEach(
                        (args, message) ->
                                assertThatThrownBy(() -> all(args))
                                        .isInstanceOf(UsageException.class)
                                        .hasMessageContaining(message));
        all("--quick --only rpc,router --peers NATS --set on=WildFly --set words=9");
        assertThat(Files.readAllLines(root.resolve("calls")))
                .containsExactly(
                        root + " rpc --peers nats --quick --set on=wildfly",
                        root + " router --peers none --quick --set words=9");
    }

    @Test
    void aWorkloadIsStoppedAtItsLimit() throws Exception {
        script(root, "exec sleep 600");
        Run run =
                new WorkloadProcess(
                                root,
                                Workloads.named("rpc"),
                                Options.parse(List.of(), Set.of(), Set.of()),
                                List.of())
                        .run(Duration.ofMillis(50));
        assertThat(run.outcome()).startsWith("stopped at its limit");
        assertThat(ProcessHandle.current().children())
                .noneMatch(child -> child.info().command().orElse("").endsWith("/sleep"));
    }

    private static void script(Path clone, String body) throws IOException {
        Path file = Files.createDirectories(clone.resolve("it/bench")).resolve("bench");
        Files.writeString(file, "#!/bin/sh\ncd '" + clone + "'\n" + body + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private static void results(Path clone, String metric, double... runs) throws IOException {
        for (int i = 0; i < runs.length; i++) {
            Files.writeString(
                    clone.resolve("rpc." + i),
                    Outputs.run("rpc", QUICK, besideNats(metric, runs[i])));
        }
    }

    private String all(String line) throws Exception {
        out.reset();
        List<String> args =
                Stream.of(line.split(" ")).map(arg -> arg.replace("@", root + "/")).toList();
        boolean passed =
                new SuiteCommand(root, new PrintStream(out, true, StandardCharsets.UTF_8), args)
                        .run();
        String text = out.toString(StandardCharsets.UTF_8);
        assertThat(passed).isEqualTo(text.contains("PASSED"));
        return text;
    }
}
