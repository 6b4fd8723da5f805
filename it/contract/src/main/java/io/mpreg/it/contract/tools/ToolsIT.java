package io.mpreg.it.contract.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.cli.Main;
import io.mpreg.cli.terminal.Terminal;
import io.mpreg.client.Credentials;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.it.contract.Artefacts;
import io.mpreg.it.contract.Node;
import io.mpreg.it.contract.Programs;
import io.mpreg.it.contract.security.Users;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The console and the command line against a secured node. */
@ExtendWith(ArquillianExtension.class)
public class ToolsIT {
    private static final Map<String, String> ENVIRONMENT =
            Map.of(
                    "MPREG_ON",
                    Node.http(),
                    "MPREG_PASSWORD",
                    "ann-secret",
                    "XDG_CONFIG_HOME",
                    "target");

    @Deployment(testable = false)
    public static EnterpriseArchive node() {
        return Artefacts.configured(
                "mpreg.node.id=web1\nmpreg.transport.secured=true\nmpreg.monitor.interval=1s");
    }

    @Test
    @Tag("external")
    void theConsoleWorksInChromium() throws Exception {
        execute(
                Programs.find("node"),
                System.getProperty("mpreg.test.console"),
                Programs.find("chromium"),
                Boolean.getBoolean("mpreg.test.console-tls") ? Node.https() : Node.http(),
                "target/console",
                Users.bearer("vera", 600, "mpreg-viewer"));
    }

    @Test
    void theScriptRunsTheJar() throws Exception {
        String id =
                execute(
                                System.getProperty("mpreg.test.cli"),
                                "--user=ann",
                                "pub",
                                "cli.placed",
                                "{\"total\":119.00}")
                        .split(" ")[0];
        assertThat(mpreg(0, "sub cli.* --backlog 1m -n 1 --for 1m"))
                .contains("cli.placed {\"total\":119.00}");
        assertThat(mpreg(0, "timeline " + id)).contains("message.published");
        assertThat(mpreg(0, "events --topic cli.placed")).contains(id);
    }

    /* By the jar, which holds only a part of the engine's classes. */
    @Test
    void aDeletedQueueIsRestored(@TempDir Path folder) throws Exception {
        String jar = System.getProperty("mpreg.test.cli");
        String file = folder.resolve("saved.backup").toString();
        mpreg(0, "queue send cli-saved kept");
        // The backup exceeds the 32 MiB that WildFly's listener allows other requests.
        Path large = Files.write(folder.resolve("large"), new byte[12 << 20]);
        for (int i = 0; i < 3; i++) {
            execute(
                    jar,
                    "--user=ann",
                    "queue",
                    "send",
                    "cli-saved",
                    "--content-type=application/octet-stream",
                    "--file=" + large);
        }
        execute(jar, "--user=ann", "backup", file, "--queue", "cli-saved");
        mpreg(0, "queue rm cli-saved -y");
        execute(jar, "--user=ann", "restore", file, "-y");
        assertThat(mpreg(0, "queue browse cli-saved")).contains("kept");
        mpreg(0, "queue rm cli-saved -y");
    }

    @Test
    void deadLettersAreRedrivenByCause() {
        mpreg(0, "queue create cli-mail ackTimeoutMs=5m");
        assertThat(mpreg(1, "queue create cli-mail")).contains("MPREG-1409");
        mpreg(0, "queue send cli-mail Müller");
        mpreg(0, "queue send cli-mail other");
        try (RemoteMpregClient client = client()) {
            var consumer =
                    client.queues()
                            .<String>consume(
                                    ConsumerSpec.of("cli-mail").autoAck(false),
                                    String.class,
                                    delivery ->
                                            delivery.nack(
                                                    Refusal.deadLetter(delivery.payload().text())));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> client.queues().deadLetters("cli-mail", 9).size() == 2);
            consumer.close();
        }
        assertThat(mpreg(0, "queue dead cli-mail")).contains("Müller", "other");
        assertThat(mpreg(0, "queue redrive cli-mail --cause Müller -y")).contains("1 of 1 done");
        assertThat(mpreg(0, "queue ls --dead")).containsPattern("cli-mail +1 +0 +0 +1 ");
        assertThat(mpreg(0, "queue consume cli-mail -n 1 --for 1m --json"))
                .contains("\"payload\":\"Müller\"");
        assertThat(mpreg(0, "queue browse cli-mail")).doesNotContain("Müller");
        assertThat(mpreg(0, "queue discard cli-mail -y")).contains("1 of 1 done");
        mpreg(0, "queue rm cli-mail -y");
    }

    @Test
    void aGroupOfAnOrdinaryQueueIsDeleted() {
        mpreg(0, "queue create cli-groups");
        mpreg(0, "receiver declare cli-groups --group old");
        mpreg(0, "receiver declare cli-groups --group new");
        mpreg(0, "queue send cli-groups kept");

        assertThat(mpreg(0, "queue rm-group cli-groups --group old -y")).contains("Deleted");

        assertThat(mpreg(1, "queue rm-group cli-groups --group old -y")).contains("no such group");
        assertThat(mpreg(0, "queue consume cli-groups --group new -n 1 --for 1m")).contains("kept");
        mpreg(0, "queue rm cli-groups -y");
    }

    @Test
    void aConsumerDeclaresItsGroup() {
        mpreg(0, "queue create cli-declared");
        mpreg(0, "queue send cli-declared one");

        mpreg(0, "queue consume cli-declared --group g --declare -n 1 --for 1m");

        mpreg(0, "receiver undeclare cli-declared --group g");
        mpreg(1, "receiver undeclare cli-declared --group g");
        mpreg(0, "queue rm cli-declared -y");
    }

    @Test
    void aStreamIsReadAndItsGroupMoved() {
        mpreg(0, "queue create cli-log retainMs=7d retainBytes=1GiB");
        mpreg(0, "queue send cli-log zero");
        assertThat(mpreg(0, "queue send cli-log one")).contains("at offset 1");
        assertThat(mpreg(0, "queue read cli-log --from 1")).contains("one").doesNotContain("zero");
        String consume = "queue consume cli-log --group g --from first -n 1 --for 1m --json";
        assertThat(mpreg(0, consume)).contains("\"offset\":0", "zero");
        assertThat(mpreg(0, "queue seek cli-log --group g --to 9 -y"))
                .contains("nearest is offset 2");
        assertThat(mpreg(0, "queue show cli-log")).containsPattern("g +2 +0 +0");
        mpreg(0, "queue rm cli-log -y");
    }

    @Test
    void functionsTopicsAndCachesAreReached() {
        try (RemoteMpregClient client = client()) {
            client.rpc()
                    .register(FunctionSpec.named("cli.echo"), call -> call.args().get(0).payload());
            client.topics().subscribe("shell.#", String.class, message -> {});
            client.cache("cli").put("a/b", "cached");
            assertThat(mpreg(0, "call cli.echo [1,2]")).isEqualToIgnoringNewLines("[1,2]");
            assertThat(mpreg(1, "call cli.none")).contains("MPREG-1001");
            assertThat(mpreg(0, "explain shell.x")).contains("shell.#");
            assertThat(mpreg(0, "cache get cli a/b")).contains("cached");
            assertThat(mpreg(0, "cache show cli")).contains("INVALIDATION", "AUTO");
            assertThat(mpreg(0, "cache invalidate cli --key a/b")).contains("1 key");
            for (String line :
                    List.of(
                            "top",
                            "config",
                            "node ls",
                            "function ls",
                            "subscription ls",
                            "session ls")) {
                assertThat(mpreg(0, line)).contains("web1");
            }
        }
    }

    @Test
    void bytesAndJsonLeaveAQueueAsTheyCame(@TempDir Path folder) throws IOException {
        byte[] picture = {(byte) 0x89, 'P', 0, '\n'};
        Path file = Files.write(folder.resolve("p.png"), picture);
        mpreg(0, "queue send x/../cli --content-type image/png --file " + file);
        mpreg(0, "queue send x/../cli [1e2,\"\\u00fc\"]");
        Files.writeString(file, mpreg(0, "queue browse x/../cli --json"));
        assertThat(output(0, "queue consume x/../cli -n 1 --for 1m --raw")).isEqualTo(picture);
        mpreg(0, "queue send cli-copy --from-json --file " + file);
        assertThat(mpreg(0, "queue consume cli-copy -n 2 --for 1m"))
                .contains("{\"$bytes\":\"iVAACg==\",", "[1e2,\"\\u00fc\"]");
        mpreg(0, "queue rm cli-copy -y");
        mpreg(0, "queue rm x/../cli -y");
    }

    @Test
    void anEntryIsStoredUnderAnyKey() {
        mpreg(0, "cache put cli a\tb/../.. 1234567890123456789 --ttl 5m --tag smoke");
        assertThat(mpreg(0, "cache get cli a\tb/../..")).contains("1234567890123456789", "smoke");
    }

    @Test
    void aCommandRunsUnderALock(@TempDir Path folder) throws IOException {
        Path script = Files.writeString(folder.resolve("job"), "echo $MPREG_FENCE >$0.out; exit 9");
        String run = "lock run cli-job --user=ann -- sh " + script;
        long earlier;
        try (RemoteMpregClient client = client();
                FencedLock lock = client.locks().tryAcquire("cli-job").orElseThrow()) {
            earlier = lock.fence();
            assertThat(mpreg(0, "lock ls --filter cli-job")).contains(" " + earlier + " ");
            assertThat(mpreg(1, run)).contains("did not run");
        }
        mpreg(9, run);
        assertThat(Long.parseLong(Files.readString(folder.resolve("job.out")).strip()))
                .isGreaterThan(earlier);
        assertThat(mpreg(1, "lock revoke cli-job -y")).contains("MPREG-1404");
    }

    @Test
    void aCounterCountsAndAScheduleSends() {
        assertThat(mpreg(0, "counter add cli/n 9007199254740993")).contains("9007199254740993");
        assertThat(mpreg(0, "counter get cli/n")).contains("9007199254740993");
        mpreg(0, "counter rm cli/n -y");
        mpreg(0, "schedule put cli-job [1.50] --cron @yearly --queue cli-jobs");
        mpreg(0, "schedule pause cli-job");
        assertThat(mpreg(0, "schedule ls --filter cli-job")).contains("@yearly", "paused");
        mpreg(0, "schedule run cli-job");
        assertThat(mpreg(0, "queue consume cli-jobs -n 1 --for 1m")).contains("[1.50]");
        mpreg(0, "schedule rm cli-job -y");
        mpreg(0, "queue rm cli-jobs -y");
    }

    @Test
    void aWorkflowIsSubmittedAndGoesOnWithoutASkippedStep() {
        String commands =
                "{'commands':[{'name':'a','function':'mpreg.echo','args':[0],'delayMs':3600000},"
                        + "{'name':'b','function':'mpreg.echo','args':[1.50],'follows':['a']}]}";
        mpreg(0, "workflow submit --id cli/1 " + commands.replace('\'', '"'));
        assertThat(mpreg(0, "workflow ls")).contains("cli/1");
        assertThat(mpreg(1, "workflow result cli/1")).contains("MPREG-1409");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> mpreg(0, "workflow show cli/1").matches("(?s).*\na +waiting.*"));
        mpreg(0, "workflow skip cli/1 a -y");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> mpreg(0, "workflow show cli/1").startsWith("cli/1: succeeded"));
        assertThat(mpreg(0, "workflow result cli/1")).containsPattern("b +succeeded +1.50");
    }

    @Test
    void theSessionsOfAUserAreEnded() {
        RemoteOptions options =
                RemoteOptions.to(Node.webSocket())
                        .credentials(
                                Credentials.bearer(
                                        () ->
                                                Users.bearer("leaver", 600, "mpreg-client")
                                                        .split(" ")[1]));
        try (RemoteMpregClient client = MpregClients.connect(options)) {
            client.node();
            assertThat(mpreg(0, "session end --of leaver")).contains("Ended 1 session.");
        }
    }

    @Test
    void benchmarksLeaveNothing() {
        for (String workload : List.of("pubsub", "queue", "rpc")) {
            assertThat(mpreg(0, "bench --json --for 50ms --in-flight 4 " + workload))
                    .containsPattern("\"messages\":[1-9]");
        }
        assertThat(mpreg(0, "queue ls")).doesNotContain("bench.");
    }

    @Test
    void noPartOfACompleteServerIsReportedMissing() throws IOException {
        assertThat(Files.readAllLines(Path.of(System.getProperty("mpreg.test.log"))))
                .filteredOn(line -> line.contains("MPREG needs parts"))
                .isEmpty();
    }

    private static RemoteMpregClient client() {
        return MpregClients.connect(RemoteOptions.to(Node.webSocket()).basic("ann", "ann-secret"));
    }

    private static String mpreg(int expectedExit, String line) {
        return new String(output(expectedExit, line), UTF_8);
    }

    private static byte[] output(int expectedExit, String line) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(output, true, UTF_8);
        int exit =
                Main.run(
                        new Terminal(
                                InputStream.nullInputStream(), stream, stream, ENVIRONMENT, false),
                        (line.contains("--user=") ? line : line + " --user=ann").split(" "));
        assertThat(exit).as("%s: %s", line, output.toString(UTF_8)).isEqualTo(expectedExit);
        return output.toByteArray();
    }

    private static String execute(String... command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(Path.of("target"), "tool", ".log");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().putAll(ENVIRONMENT);
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        Process process = builder.start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES) && process.exitValue() == 0)
                    .as("%s", Files.readString(output))
                    .isTrue();
            return Files.readString(output);
        } finally {
            process.destroy();
        }
    }
}
