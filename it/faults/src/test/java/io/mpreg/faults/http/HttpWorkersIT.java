package io.mpreg.faults.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.bench.Await;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.TestUsers;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.faults.tier.FaultTier;
import io.mpreg.wire.Fields;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Workers over HTTP at secured servers. */
class HttpWorkersIT extends FaultTier {
    private static final String QUEUE = "/mpreg/api/v1/queues/invoices";
    private static final int ORDERS = 600;
    private static final int KEYS = 20;
    private static final int POLLS = 5_000;

    private static RigPlan plan(String on, int nodes) {
        return new RigPlan(
                "http", on, nodes, 9660, Optional.empty(), Map.of(NodeSpec.SECURED, "true"), false);
    }

    @Test
    void thePythonWorkerGetsEveryOrderInOrderThroughAKill(@TempDir Path folder) throws Exception {
        try (Rig rig = new Rig(ROOT, plan("mixed", 3));
                LoadBalancer balancer =
                        new LoadBalancer(
                                rig.nodes().stream().map(node -> node.spec().port()).toList())) {
            rig.start(rig.nodes());
            rig.awaitCurrent(rig.nodes());
            rig.nodes()
                    .get(0)
                    .ask(
                            "queue.create",
                            Map.of("queue", "invoices", "replicas", 3, "ackTimeoutMs", 10_000));
            Process worker = startWorker(folder, balancer.http());
            try {
                RigNode victim = leader(rig);
                for (int order = 0; order < ORDERS; order++) {
                    if (order == ORDERS / 2) {
                        rig.kill(victim);
                    } else if (order == ORDERS * 2 / 3) {
                        rig.start(victim);
                    }
                    send(balancer.http(), order);
                }
                Await.until(() -> "an empty queue", () -> isEmpty(rig.next(victim)));
                assertThat(worker.isAlive())
                        .as(Files.readString(folder.resolve("errors")))
                        .isTrue();
            } finally {
                worker.destroyForcibly().waitFor();
            }
        }

        List<String> lines = Files.readAllLines(folder.resolve("done"));
        List<Integer> orders =
                lines.stream()
                        .distinct()
                        .map(line -> Integer.valueOf(line.split(" ", 2)[1]))
                        .toList();
        System.out.println(orders.size() + " orders in " + lines.size() + " deliveries");
        assertThat(orders)
                .as("one message for each order")
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, ORDERS).boxed().toList());
        orders.stream()
                .collect(Collectors.groupingBy(order -> order % KEYS))
                .values()
                .forEach(ofKey -> assertThat(ofKey).isSorted());
    }

    private static Process startWorker(Path folder, String node) throws IOException {
        Matcher code =
                Pattern.compile("(?s)```python\n(.*?)```")
                        .matcher(Files.readString(ROOT.resolve("docs/how-to/http.md")));
        assertThat(code.find()).isTrue();
        ProcessBuilder worker =
                new ProcessBuilder("python3", "-c", code.group(1))
                        .redirectOutput(folder.resolve("done").toFile())
                        .redirectError(folder.resolve("errors").toFile());
        worker.environment()
                .putAll(
                        Map.of(
                                "MPREG_API",
                                node + "/mpreg/api/v1",
                                "MPREG_LOGIN",
                                "client:" + TestUsers.PASSWORD,
                                "no_proxy",
                                "*"));
        return worker.start();
    }

    private static RigNode leader(Rig rig) {
        String leader =
                rig.nodes().get(0).ask("queue.info", Map.of("queue", "invoices")).text("leader");
        return rig.nodes().stream()
                .filter(node -> node.id().equals(leader))
                .findAny()
                .orElseThrow();
    }

    private static boolean isEmpty(RigNode node) {
        Fields stats = node.ask("queue.info", Map.of("queue", "invoices")).object("stats");
        return stats.whole("depth") + stats.whole("inFlight") == 0;
    }

    /* Each order is sent until it is confirmed twice. */
    private static void send(String node, int order) throws InterruptedException {
        String body =
                "{\"payload\":{\"order\":%d},\"orderingKey\":\"%d\"}"
                        .formatted(order, order % KEYS);
        for (int confirmed = 0; confirmed < 2; confirmed++) {
            Await.until(
                    () -> "the confirmation of order " + order,
                    () -> {
                        try (Socket request =
                                post(
                                        node,
                                        "messages",
                                        "Idempotency-Key: order-" + order + "\r\n",
                                        body)) {
                            return answer(request).startsWith("HTTP/1.1 200");
                        } catch (IOException down) {
                            return false;
                        }
                    });
        }
    }

    @ParameterizedTest
    @EnumSource
    void fiveThousandPollsWaitWhileTheServerAnswersOthers(Product on) throws Exception {
        List<Socket> polls = new ArrayList<>();
        try (Rig rig = new Rig(ROOT, plan(on.label(), 1))) {
            RigNode node = rig.nodes().get(0);
            rig.start(node);
            node.ask("queue.create", Map.of("queue", "invoices"));
            while (polls.size() < POLLS) {
                polls.add(post(node.spec().http(), "receive", "", "{\"waitMs\":20000}"));
            }
            awaitPolls(node, POLLS);

            for (int order = 0; order < KEYS; order++) {
                send(node.spec().http(), order);
            }

            List<String> answers = new ArrayList<>();
            for (Socket poll : polls) {
                answers.add(answer(poll));
            }
            assertThat(answers).allMatch(answer -> answer.startsWith("HTTP/1.1 200"));
            assertThat(answers).filteredOn(answer -> answer.contains("\"receipt\"")).hasSize(KEYS);
        } finally {
            for (Socket poll : polls) {
                poll.close();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aServerThatStopsAnswersAWaitingPollWithoutAnErrorInItsLog(Product on) throws Exception {
        try (Rig rig = new Rig(ROOT, plan(on.label(), 1))) {
            RigNode node = rig.nodes().get(0);
            rig.start(node);
            node.ask("queue.create", Map.of("queue", "invoices"));
            try (Socket poll = post(node.spec().http(), "receive", "", "{\"waitMs\":20000}")) {
                awaitPolls(node, 1);

                rig.stop(node);

                assertThat(answer(poll)).startsWith("HTTP/1.1 503");
            }
            assertThat(Files.readString(node.spec().log())).doesNotContain("ERROR", "FFDC");
        }
    }

    private static void awaitPolls(RigNode node, int count) throws InterruptedException {
        Await.until(
                () -> "waiting polls",
                () ->
                        node.ask("monitor.metrics", Map.of()).object("metrics").whole("rest.polls")
                                == count);
    }

    /** Begins a request on a connection of its own, so that the next one goes to the next node. */
    private static Socket post(String node, String action, String headers, String body)
            throws IOException {
        URI address = URI.create(node);
        String request =
                "POST %s/%s HTTP/1.1\r\nHost: %s\r\nAuthorization: %s\r\nConnection: close\r\n%sContent-Length: %d\r\n\r\n%s"
                        .formatted(
                                QUEUE,
                                action,
                                address.getAuthority(),
                                TestUsers.authorization(),
                                headers,
                                body.length(),
                                body);
        Socket socket = new Socket(address.getHost(), address.getPort());
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String answer(Socket request) throws IOException {
        return new String(request.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
