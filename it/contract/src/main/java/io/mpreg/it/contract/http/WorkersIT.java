package io.mpreg.it.contract.http;

import static io.mpreg.it.contract.http.BobsPrograms.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.it.contract.Artefacts;
import io.mpreg.it.contract.Node;
import io.mpreg.it.contract.Protocol;
import io.mpreg.it.contract.RestClient;
import io.mpreg.it.contract.RunsOn;
import io.mpreg.it.contract.SharedNode;
import io.mpreg.it.contract.security.Users;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import jakarta.annotation.Generated;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The programs of the manual, a generated client, and polls that wait in the server. */
@ExtendWith(ArquillianExtension.class)
@RunsOn(SharedNode.SECURED)
@Tag("external")
public class WorkersIT {
    private static final String QUEUE = "/queues/invoices";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private BobsPrograms bob;

    @BeforeEach
    void createQueue(@TempDir Path folder) throws Exception {
        bob = new BobsPrograms(folder);
        request("PUT", QUEUE, "{'ackTimeoutMs':600000}");
    }

    @AfterEach
    void deleteQueue() throws Exception {
        request("DELETE", QUEUE, "");
    }

    private static String send(int order) throws Exception {
        return request("POST", QUEUE + "/messages", "{'payload':{'order':" + order + "}}")
                        .text("messageId")
                + " "
                + order;
    }

    private static void awaitQueue(String field, int value) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(request("GET", QUEUE, "").integer(field))
                                        .as(field)
                                        .isEqualTo(value));
    }

    @ParameterizedTest
    @CsvSource({"sh,worker.sh", "python3,worker.py", "node,worker.mjs"})
    void theWorkerOfTheManualDeclaresItsGroupAndDoesEachMessageOnce(String program, String file)
            throws Exception {
        bob.save("http.md", "`" + file + "`", file);
        List<String> sent = new ArrayList<>(List.of(send(1), send(2)));
        Process worker = bob.start(program, file);
        try {
            awaitQueue("acknowledged", 2);
            sent.add(send(3));
            awaitQueue("acknowledged", 3);
            assertThat(bob.output().lines()).containsExactlyElementsOf(sent);
        } finally {
            BobsPrograms.stop(worker);
        }
        Files.writeString(
                bob.folder().resolve("end.sh"),
                "curl -fsS -u \"$MPREG_LOGIN\" \"$MPREG_API/declarations/remove\" -d '{\"queue\":\"invoices\"}'");
        assertThat(bob.run("sh", "end.sh")).contains("\"removed\":true");
    }

    @Test
    void theCommandsOfTheManualSendOnceAndCall() throws Exception {
        bob.save("http.md", "## Send", "send.sh");
        bob.save("http.md", "## Call a function", "call.sh");

        assertThat(bob.run("sh", "send.sh")).contains("\"duplicate\":false");
        assertThat(bob.run("sh", "send.sh")).contains("\"duplicate\":true");
        assertThat(bob.run("sh", "call.sh")).contains("\"value\":5");
    }

    @Test
    void thePackageLogsInFromNodeAndSignals() throws Exception {
        request(
                "POST",
                "/workflows",
                "{'requestId':'order-17','commands':[{'name':'a','function':'mpreg.echo','args':[{'$signal':'paid'}]}]}");
        Files.writeString(bob.folder().resolve("package.json"), "{}");
        bob.save("browser.md", "## In Node.js", "signal.mjs");

        bob.run(
                "npm",
                "install",
                "--offline",
                "--no-audit",
                Artefacts.built("mpreg.test.npm").getPath());
        bob.run("node", "signal.mjs");

        assertThat(bob.folder().resolve("node_modules/mpreg/mpreg.d.ts"))
                .content()
                .contains("export declare class Mpreg");
        await().atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(
                                                request("GET", "/workflows/order-17/result", "")
                                                        .object("results")
                                                        .object("a")
                                                        .integer("amount"))
                                        .isEqualTo(40));
    }

    @Test
    void aGeneratedClientMakesEveryRequestOfTheShortDocument() throws Exception {
        Fields document = request("GET", "/messaging/openapi.json", "");
        assertThat(document.object("paths").fields()).hasSize(10);
        Files.write(bob.folder().resolve("mpreg.json"), Json.write(document.fields()));
        try (InputStream program =
                WorkersIT.class.getResourceAsStream("/GeneratedClientRun.java.txt")) {
            Files.copy(program, bob.folder().resolve("GeneratedClientRun.java"));
        }
        Path jdk = Path.of(System.getProperty("java.home"), "bin");
        String java = jdk.resolve("java").toString();
        // The generator's jar has the libraries of its client, except for the annotations.
        String generator = Artefacts.built("mpreg.test.generator").getPath();
        String annotations =
                Path.of(Generated.class.getProtectionDomain().getCodeSource().getLocation().toURI())
                        .toString();
        String classes = String.join(File.pathSeparator, "classes", generator, annotations);

        bob.run(
                java,
                "-XX:TieredStopAtLevel=1",
                "-jar",
                generator,
                "generate",
                "-i",
                "mpreg.json",
                "-g",
                "java",
                "-o",
                "client",
                "--library",
                "native",
                "-p",
                "useJakartaEe=true,openApiNullable=false",
                "--global-property",
                "apis,models,supportingFiles,apiDocs=false,modelDocs=false,apiTests=false,modelTests=false");
        bob.run(
                jdk.resolve("javac").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-proc:none",
                "-cp",
                classes,
                "-sourcepath",
                "client/src/main/java",
                "-d",
                "classes",
                "GeneratedClientRun.java");

        assertThat(
                        bob.run(
                                        java,
                                        "-XX:TieredStopAtLevel=1",
                                        "-cp",
                                        classes,
                                        "GeneratedClientRun",
                                        Node.http(),
                                        Users.basic("bob"))
                                .lines())
                .containsExactly(
                        "sent twice: true",
                        "received: {order=17}",
                        "extended: 1",
                        "rejected: 1",
                        "acknowledged: 1",
                        "used twice: 409",
                        "published twice: true",
                        "called: 5",
                        "workflow: SUCCEEDED {a=40}");
    }

    @Test
    void pollsWhoseClientsHaveLeftCostAMessageNothing() throws Exception {
        List<Socket> polls = new ArrayList<>();
        try {
            // More than a server has threads.
            while (polls.size() < 300) {
                polls.add(poll());
            }
            try (Protocol admin = Users.session(Users.basic("ann"))) {
                await().atMost(LIMIT)
                        .untilAsserted(
                                () ->
                                        assertThat(
                                                        Fields.of(
                                                                        admin.ok(
                                                                                "monitor.metrics",
                                                                                Map.of()))
                                                                .object("metrics")
                                                                .integer("rest.polls"))
                                                .isEqualTo(300));
            }
            // The node checks only for polls that have waited.
            await().pollDelay(Duration.ofMillis(200)).until(() -> true);
        } finally {
            for (Socket poll : polls) {
                poll.close();
            }
        }

        send(1);

        Fields message =
                request("POST", QUEUE + "/receive", "{'waitMs':20000}").objects("messages").get(0);
        assertThat(message.integer("attempt")).isEqualTo(1);
    }

    private static Socket poll() throws IOException {
        URI node = URI.create(Node.http());
        String body = "{\"waitMs\":20000}";
        String request =
                "POST %s/receive HTTP/1.1\r\nHost: %s\r\nAuthorization: %s\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(
                                RestClient.API + QUEUE,
                                node.getAuthority(),
                                Users.basic("bob"),
                                body.length(),
                                body);
        Socket socket = new Socket(node.getHost(), node.getPort());
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }
}
