package io.mpreg.it.contract.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.queue.QueueStats;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.it.contract.Node;
import io.mpreg.it.contract.RunsOn;
import io.mpreg.it.contract.SharedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The base of the transaction tests: a node that is emptied for each class, and a client and an id
 * for each test.
 */
@ExtendWith(ArquillianExtension.class)
@RunsOn(SharedNode.TUNED)
public abstract class NodeFixture {

    private static final AtomicInteger IDS = new AtomicInteger();

    final String id = newId();
    RemoteMpregClient client;

    @BeforeEach
    void connect() {
        client = MpregClients.connect(RemoteOptions.to(Node.webSocket()));
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    static String newId() {
        return "t" + IDS.incrementAndGet();
    }

    /** Returns the number of messages that have ever arrived in a queue. */
    long sent(String queue) {
        return client.queues().info(queue).map(info -> info.stats().sent()).orElse(0L);
    }

    QueueStats stats(String queue) {
        return client.queues().info(queue).orElseThrow().stats();
    }

    void awaitSent(String queue, long messages) {
        eventually(() -> assertThat(sent(queue)).as("messages in " + queue).isEqualTo(messages));
    }

    void awaitEmpty(String queue) {
        eventually(
                () ->
                        assertThat(stats(queue))
                                .returns(0L, QueueStats::depth)
                                .returns(0L, QueueStats::inFlight));
    }

    /** Commits a marker and waits for it, so that anything the probe sent earlier has arrived. */
    void flush(Probe probe) {
        String marker = newId();
        probe.run("user", marker, "send").assertSucceeded();
        awaitSent(marker, 1);
    }

    static void eventually(ThrowingRunnable assertion) {
        polling().untilAsserted(assertion);
    }

    static void throughout(Duration time, ThrowingRunnable assertion) {
        polling().during(time).untilAsserted(assertion);
    }

    static Stream<String> serverLog() throws IOException {
        return new String(Files.readAllBytes(Path.of(System.getProperty("mpreg.test.log"))), UTF_8)
                .lines();
    }

    private static ConditionFactory polling() {
        return await().atMost(Duration.ofSeconds(25))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20));
    }
}
