package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node opens the data folder of the released version. The archive was written by version 0.1.0,
 * whose process was halted while deliveries were in flight. It must never be regenerated.
 */
class ReleasedDataTest {

    private static final Instant WRITTEN = Instant.parse("2026-12-24T22:51:34Z");

    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final ThreadTimers timers = new ThreadTimers(Thread::new);
    @TempDir Path data;
    private LocalNode node;
    private MpregClient client;

    @BeforeEach
    void unpackAndStart() throws IOException {
        Archives.unpack("/data-0.1.0.zip", List.of("pubsub", "queues"), data);
        start(Duration.ofMinutes(2));
    }

    @AfterEach
    void stop() {
        node.close();
        timers.close();
        workers.shutdownNow();
    }

    @Test
    void queuesKeepTheirSettingsAndBindings() {
        assertThat(client.queues().list()).contains("invoices").doesNotContain("deleted");
        QueueSettings settings = client.queues().info("invoices").orElseThrow().settings();
        assertThat(settings.type()).isEqualTo(QueueType.PRIORITY);
        assertThat(settings.maxDepth()).isEqualTo(500);
        assertThat(settings.maxRetries()).isEqualTo(7);
        assertThat(settings.ackTimeout()).isEqualTo(Duration.ofMinutes(2));
        assertThat(client.queues().sendVia("orders.us", "new").queues())
                .containsExactly("invoices");
    }

    @Test
    void messagesKeepTheirPriorityHeadersAndDelay() {
        Delivery<String> first = expect(ConsumerSpec.of("invoices"), "high €", "low").get(0);
        assertThat(first.topic()).contains("orders.eu");
        assertThat(first.headers().get("region")).contains("eu");
        assertThat(first.headers().correlationId()).contains("order-17");
        node.close();
        start(Duration.ofDays(8));
        expect(ConsumerSpec.of("invoices"), "later");
    }

    @Test
    void messagesOfSeveralSegmentsKeepTheirOrder() {
        expect(
                ConsumerSpec.of("bulk"),
                IntStream.range(0, 200).mapToObj(i -> i + "x".repeat(1000)).toArray(String[]::new));
    }

    @Test
    void attemptsDeadLettersAndDeduplicationKeysSurvive() {
        assertThat(
                        client.queues()
                                .send("settled", QueueMessage.of("again").dedupeId("done"))
                                .duplicate())
                .isTrue();
        assertThat(client.queues().deadLetters("settled", 10))
                .extracting(DeadLetter::lastError)
                .containsExactly("no such customer");
        assertThat(expect(ConsumerSpec.of("settled"), "retried").get(0).attempt()).isEqualTo(2);
    }

    @Test
    void onlyTheGroupThatDidNotAcknowledgeGetsAMessageAgain() {
        client.queues().send("grouped", "new");
        expect(ConsumerSpec.of("grouped").group("billing"), "new");
        expect(ConsumerSpec.of("grouped").group("audit"), "for both", "new");
    }

    @Test
    void aBroadcastWaitsForTheConsumerThatDidNotAcknowledge() {
        client.queues().send("broadcast", "new");
        expect(ConsumerSpec.of("broadcast").id("first"), "new");
        expect(ConsumerSpec.of("broadcast").id("second"), "for both");
    }

    @Test
    void aPersistentDurableNameKeepsItsMessages() {
        List<Message<String>> received = new CopyOnWriteArrayList<>();
        client.topics()
                .<String>subscribe(
                        SubscriptionSpec.of("news.#").durable("reader").persistent(true),
                        String.class,
                        received::add);
        await().until(() -> received.size() >= 2);
        assertThat(received).extracting(Message::body).containsExactly("one", "two");
        assertThat(received.get(0).headers().get("region")).contains("eu");
    }

    @Test
    void submittedRequestsKeepTheirResultOrRun() {
        client.rpc().register(FunctionSpec.named("absent"), call -> call.arg(0, Integer.class));
        assertThat(result("finished")).isEqualTo(42);
        assertThat(result("waiting")).isEqualTo(5);
    }

    private int result(String request) {
        return await().atMost(Duration.ofMinutes(1))
                .until(() -> client.rpc().result(request), Optional::isPresent)
                .orElseThrow()
                .result("r")
                .as(Integer.class);
    }

    private List<Delivery<String>> expect(ConsumerSpec consumer, String... bodies) {
        List<Delivery<String>> received = new CopyOnWriteArrayList<>();
        client.queues()
                .<String>consume(
                        consumer,
                        String.class,
                        delivery -> {
                            delivery.ack();
                            received.add(delivery);
                        });
        await().until(() -> received.size() >= bodies.length);
        assertThat(received).extracting(Delivery::body).containsExactly(bodies);
        return received;
    }

    /** Starts a node whose wall clock shows the given time after the archive was written. */
    private void start(Duration age) {
        long offset = WRITTEN.plus(age).toEpochMilli() - System.currentTimeMillis();
        Clock clock =
                new Clock() {
                    @Override
                    public long nanos() {
                        return System.nanoTime();
                    }

                    @Override
                    public long millis() {
                        return System.currentTimeMillis() + offset;
                    }
                };
        node =
                LocalNode.start(
                        NodeSettings.defaults(new NodeIdentity("n1", "a"), data),
                        new Platform(clock, timers, workers, Thread::new));
        client = node.client("shop", Codecs.plain());
    }
}
