package io.mpreg.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts that were written for the command line of 0.3.0. */
class ScriptEditionTest extends ScriptedNode {
    private static final String EDITION = "MPREG_CLIENT_COMPATIBILITY";
    private static final String PLAN = "{'changes':[],'plan':'P'}";

    @BeforeEach
    void nameTheEdition() {
        environment.put(EDITION, "0.3");
    }

    @Test
    void aRetentionInACommandMeansMinutes() {
        replies.add("{'queue':'s'}");

        assertThat(run("queue", "create", "s", "retainMs=6M").exit()).isZero();
        assertThat(requests).singleElement().asString().contains("\"retainMs\":360000");
    }

    @ParameterizedTest
    @CsvSource({"0.3, 6m, false", "0.4, 6M, true"})
    void anImportGetsMinutesAndAllSections(String edition, String sent, boolean hasSections) {
        String file =
                """
        // "6M" is enough.
        {"queues": {"6M": {"retainTime": "%s", "retainBytes": "6M"}},
         "schedules": {"s": {"payload": {"retainTime": "6M", "price": 1.10}}}}
        """;
        environment.put(EDITION, edition);
        input = file.replace("%s", "6M");
        replies.addAll(List.of(PLAN, PLAN));

        run("definitions", "import", "-", "--only=");

        assertThat(requests)
                .hasSize(2)
                .allMatch(request -> request.contains(base64(file.replace("%s", sent))))
                .allMatch(request -> request.contains("sections=") == hasSections);
    }

    @Test
    void aMalformedFileReachesTheNodeUnchanged() {
        input = "{\"queues\": \"6M\"";
        replies.add(PLAN);

        run("definitions", "diff", "-");

        assertThat(requests).singleElement().asString().contains(base64(input));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore -", "queue send q --file -", "queue ls --ca-file -"})
    void aDashIsAFile(String line) {
        assertThat(run(line.split(" ")).err()).contains("there is no file").endsWith("-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"call f -", "call f --kwarg a=-", "queue ls --ca-file="})
    void aDashAsAnArgumentAndAnEmptyPathAreAccepted(String line) {
        // The command gets as far as the choice of its node.
        assertThat(run((line + " --on no-such-context").split(" ")).err())
                .contains("no-such-context");
    }

    @Test
    @Tag("slow")
    void anExistingFileNamedDashNeedsNoEdition() throws Exception {
        Files.writeString(home.resolve("-"), "secret");
        replies.add("{'items':[]}");
        var command =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "queue",
                        "ls",
                        "--token-file",
                        "-");
        environment.put(EDITION, "");
        command.environment().putAll(environment);

        Process process = command.directory(home.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(requests).singleElement().asString().contains("Bearer secret");
    }

    @Test
    void anUnknownEditionRunsNoCommand() {
        environment.put(EDITION, "9.9");

        Result result = run("queue", "ls");

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("MPREG-2001", "'9.9'");
        assertThat(requests).isEmpty();
    }
}
