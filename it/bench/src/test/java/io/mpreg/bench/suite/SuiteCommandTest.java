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

/** The suite, with a script in place of the workloads. */
class SuiteCommandTest {

    private static final String QUICK = "'quick':true,'on':'liberty'";
    private static final String RATE = "calls_per_s";
    private static final String LATENCY = "latency_p50_us";

    @TempDir Path root;
    @TempDir Path state;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @BeforeEach
    void install() throws IOException {
        script("echo \"$@\" >>calls; cat $1 2>/dev/null");
    }

    @Test
    void ratesMustNotFallAndLatenciesMustNotRise() throws Exception {
        assertThat(compare(rpc(RATE, 2000), rpc(RATE, 1500))).contains("1 ok", "PASSED");
        assertThat(compare(rpc(RATE, 2000), rpc(RATE, 1000))).contains("1 WORSE", "--only rpc");
        assertThat(compare(rpc(LATENCY, 2000), rpc(LATENCY, 1000))).contains("1 better", "PASSED");
        assertThat(compare(rpc(LATENCY, 1000), rpc(LATENCY, 2000))).contains("1 WORSE");
    }

    @Test
    void noiseAndAnotherProcessorAreTolerated() throws Exception {
        assertThat(compare(rpc(RATE, 2000), rpc(RATE, 900, 1000, 2100)))
                .contains("1 noisy", "PASSED");
        assertThat(
                        compare(
                                rpc(RATE, 2000),
                                Outputs.run(
                                        "rpc",
                                        QUICK + ",'processor':'other'",
                                        besideNats(RATE, 1000))))
                .contains("1 ok");
        assertThat(all("--only rpc --compare @now --baseline @before --tolerance 1.1"))
                .contains("1 WORSE");
    }

    @Test
    void onlyAMissingPeerExcusesAMissingRatio() throws Exception {
        String before = rpc(RATE, 2000);
        assertThat(
                        compare(
                                before,
                                Outputs.run(
                                        "rpc",
                                        QUICK,
                                        lines -> lines.skipped("nats", "not installed"))))
                .contains("nats: not installed", "1 peer missing", "PASSED");
        assertThat(compare(before, Outputs.run("rpc", QUICK + ",'without':'nats'", lines -> {})))
                .contains("PASSED");
        assertThat(compare(before, rpc(LATENCY, 1))).contains("1 VANISHED", "FAILED");
    }

    @Test
    void onlyLikeRunsAreCompared() throws Exception {
        assertThat(compare(rpc(RATE, 2000), rpc(RATE, 1).replace("liberty", "wildfly")))
                .contains("1 no baseline");
        assertThatThrownBy(() -> compare(rpc(RATE, 1), full(1)))
                .hasMessageContaining("only with quick ones");
    }

    @Test
    void anIncompleteFileFails() throws Exception {
        String whole = rpc(RATE, 1);
        assertThat(compare(whole, whole.replaceAll("END.*", "")))
                .contains("FAILED: did not finish");
        assertThat(all("--compare @before")).contains("FAILED: not in the file");
        assertThatThrownBy(() -> compare(whole, whole.substring(0, whole.length() - 5)))
                .hasMessageContaining("now, line 6: damaged");
    }

    @Test
    void aFailureDoesNotStopTheRestAndCanBeRedone() throws Exception {
        Files.writeString(root.resolve("rpc"), rpc(RATE, 1));
        Path baseline = root.resolve("it/bench/results/quick-baseline.txt");
        assertThat(all("--quick --store --out @lines")).contains("FAILED: exit code 1");
        assertThat(Files.readAllLines(root.resolve("calls"))).hasSameSizeAs(Workloads.ALL);
        assertThat(RunFile.read(baseline)).extracting(Run::workload).containsExactly("rpc");

        Files.writeString(root.resolve("kill"), Outputs.run("kill", QUICK, lines -> {}));
        assertThat(all("--quick --store --out @lines --only Kill")).contains("PASSED");
        assertThat(RunFile.read(root.resolve("lines")))
                .hasSameSizeAs(Workloads.ALL)
                .filteredOn(Run::succeeded)
                .hasSize(2);
        assertThat(RunFile.read(baseline)).extracting(Run::workload).containsExactly("rpc", "kill");
    }

    @Test
    void theNightlyFormComparesWithItsFirstRunOutsideTheRepository() throws Exception {
        for (double rate : List.of(1000.0, 850.0, 700.0)) {
            Files.writeString(root.resolve("rpc"), full(rate));
            assertThat(all("--only rpc")).contains(rate > 800 ? "PASSED" : "1 WORSE");
        }
        assertThat(state.resolve("latest.txt")).exists();
        assertThat(root.resolve("it/bench/results")).doesNotExist();
    }

    @Test
    void optionsReachTheWorkloadsThatTakeThemOrAreRefused() throws Exception {
        Map.of(
                        "--peers nat",
                        "no peer 'nat'",
                        "--set rounds=1",
                        "'rounds'",
                        "--set on=tomcat",
                        "'tomcat'",
                        "--only rcp",
                        "'rcp'",
                        "--only cache --set on=wildfly",
                        "has no choice of servers",
                        "--baseline @absent",
                        "not a readable file",
                        "--compare @x --peers none",
                        "runs nothing")
                .forEach(
                        (args, message) ->
                                assertThatThrownBy(() -> all(args))
                                        .isInstanceOf(UsageException.class)
                                        .hasMessageContaining(message));
        all("--quick --only rpc,cache --peers NATS --set on=WildFly");
        assertThat(Files.readAllLines(root.resolve("calls")))
                .containsExactly(
                        "rpc --peers nats --quick --set on=wildfly", "cache --peers none --quick");
    }

    @Test
    void aWorkloadIsStoppedAtItsLimit() throws Exception {
        script("exec sleep 600");
        Run run =
                new WorkloadProcess(
                                root,
                                Workloads.named("rpc"),
                                Options.parse(List.of(), Set.of(), Set.of()))
                        .run(Duration.ofMillis(50));
        assertThat(run.outcome()).startsWith("stopped at its limit");
        assertThat(ProcessHandle.current().children())
                .noneMatch(child -> child.info().command().orElse("").endsWith("/sleep"));
    }

    private void script(String body) throws IOException {
        Path file = Files.createDirectories(root.resolve("it/bench")).resolve("bench");
        Files.writeString(file, "#!/bin/sh\ncd '" + root + "'\n" + body + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private static String rpc(String metric, double... rounds) {
        return Outputs.run("rpc", QUICK, besideNats(metric, rounds));
    }

    private static String full(double rate) {
        return Outputs.run("rpc", "'quick':false,'on':'liberty'", besideNats(RATE, rate));
    }

    /* The files are saved as an editor and PowerShell on Windows would save them. */
    private String compare(String before, String now) throws Exception {
        Files.writeString(root.resolve("before"), "\uFEFF" + before);
        Files.writeString(
                root.resolve("now"),
                "\uFEFF" + now.replace("\n", "\r\n"),
                StandardCharsets.UTF_16LE);
        return all("--only rpc --compare @now --baseline @before");
    }

    private String all(String line) throws Exception {
        out.reset();
        List<String> args =
                Stream.of(line.split(" ")).map(arg -> arg.replace("@", root + "/")).toList();
        boolean passed =
                new SuiteCommand(
                                root,
                                state,
                                new PrintStream(out, true, StandardCharsets.UTF_8),
                                args)
                        .run();
        String text = out.toString(StandardCharsets.UTF_8);
        assertThat(passed).isEqualTo(text.contains("PASSED"));
        return text;
    }
}
