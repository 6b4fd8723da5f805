package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Attachment;
import io.mpreg.api.MpregClient;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregReplicas;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.spi.BridgePublication;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.test.TestNode;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer method that outlasts the acknowledgement timeout runs once. */
class SlowConsumerMethodTest {
    private final Logger log = Logger.getLogger("io.mpreg.client.DeliveryLeases");
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private TestNode node;
    private QueueClient queues;
    private Printer printer;

    @jakarta.inject.Singleton
    public static class Printer {
        final List<String> calls = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> finished = new CompletableFuture<>();

        @MpregConsumer(queue = "single")
        public void single(Delivery<String> delivery) {
            calls.add(delivery.body() + delivery.attempt());
            if (delivery.body().equals("early")) {
                delivery.ack();
            }
            finished.join();
        }

        @MpregConsumer(queue = "parallel", concurrency = 4)
        public void parallel(String text) {
            calls.add(text);
            finished.join();
        }

        @MpregConsumer(queue = "staged")
        public CompletionStage<Void> staged(String text) {
            calls.add(text);
            return finished;
        }

        @MpregConsumer(
                queue = "limited",
                maxRunTime = "20 s",
                maxRetries = 0,
                ackTimeout = "2s",
                backoff = "0",
                dedupe = Dedupe.ID,
                dedupeWindow = "1h",
                maxDepth = 7)
        public void limited(String text) {
            finished.join();
        }
    }

    public static class Wrong {
        @MpregConsumer(queue = "a", ackTimeout = "30")
        public void unit(String text) {}

        @MpregConsumer(queue = "b", maxDepth = 0)
        public void depth(String text) {}

        @MpregConsumer(queue = "d")
        @MpregReplicas(2)
        public void even(String text) {}

        @MpregReplicas(3)
        public void stray(String text) {}

        @MpregConsumer(queue = "c", maxRetries = 1)
        public void one(String text) {}

        @MpregConsumer(queue = "c", maxRetries = 2)
        public void two(String text) {}
    }

    private void start(boolean bridged) throws Exception {
        log.setFilter(entry -> !warnings.add(entry.getMessage()));
        node = TestNode.start(Map.of("mpreg.client.max-run-time", "2m"), Printer.class);
        queues = node.client().queues();
        printer = node.bean(Printer.class);
        if (bridged) {
            // The next registration finds other settings than its annotation has.
            queues.configure(QueueSpec.builder("limited").maxRetries(9).maxDepth(99).build());
            MpregNode shared = NodeRegistry.current().orElseThrow();
            try (URLClassLoader copy =
                            new URLClassLoader(
                                    new URL[] {
                                        MpregNode.class
                                                .getProtectionDomain()
                                                .getCodeSource()
                                                .getLocation()
                                    },
                                    ClassLoader.getPlatformClassLoader());
                    AutoCloseable bridge = publish(shared, copy)) {
                NodeRegistry.withdraw(shared);
                node.advance(Duration.ofSeconds(1));
            }
            assertThat(node.bean(MpregClient.class).attachment()).isEqualTo(Attachment.BRIDGED);
        }
    }

    @AfterEach
    void stop() {
        log.setFilter(null);
        if (node != null) {
            finish();
            node.close();
        }
    }

    private void finish() {
        printer.finished.complete(null);
        node.advance(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRunningCallIsNotDeliveredAgain(boolean bridged) throws Exception {
        start(bridged);
        List<String> names = List.of("single", "parallel", "staged");
        names.forEach(queue -> queues.send(queue, queue));
        node.advance(Duration.ofSeconds(100));
        finish();
        assertThat(printer.calls).containsExactlyInAnyOrder("single1", "parallel", "staged");
        assertThat(names)
                .allSatisfy(
                        queue ->
                                assertThat(queues.info(queue).orElseThrow().stats().acknowledged())
                                        .isOne());
        node.advance(Duration.ofSeconds(30));
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeliveryThatWaitsBehindACallLosesNoAttempt(boolean bridged) throws Exception {
        start(bridged);
        queues.send("single", "early");
        queues.send("single", "next");
        node.advance(Duration.ofMinutes(5));
        assertThat(printer.calls).containsExactly("early1");
        finish();
        assertThat(printer.calls).containsExactly("early1", "next1");
        assertThat(warnings).singleElement().asString().contains("PT2M");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLongestTimeEndsTheExtensionWithAWarning(boolean bridged) throws Exception {
        start(bridged);
        QueueSpec declared =
                QueueSpec.builder("limited")
                        .maxRetries(0)
                        .ackTimeout(Duration.ofSeconds(2))
                        .backoff(Duration.ZERO)
                        .dedupe(Dedupe.ID)
                        .dedupeWindow(Duration.ofHours(1))
                        .maxDepth(7)
                        .build();
        assertThat(declared.differences(queues.info("limited").orElseThrow().settings())).isEmpty();
        Ulid id = queues.send("limited", "x").messageId();
        node.advance(Duration.ofSeconds(19));
        assertThat(queues.deadLetter("limited", id)).isEmpty();
        node.advance(Duration.ofSeconds(2));
        assertThat(queues.deadLetter("limited", id)).isPresent();
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("Printer.limited(String)", id.toString());
    }

    @Test
    void wrongSettingsKeepTheApplicationFromStarting() {
        assertThatThrownBy(() -> TestNode.start(Wrong.class))
                .hasMessageContainingAll(
                        "ackTimeout: it is '30'",
                        "maxDepth: it is 0",
                        "set it in one place",
                        "replicas: it is 2",
                        "is no @MpregConsumer");
    }

    /** Publishes a node through another copy of the API, as a server with its own jar does. */
    private static AutoCloseable publish(MpregNode node, ClassLoader copy) throws Exception {
        Class<?> type = copy.loadClass(MpregNode.class.getName());
        Object info =
                copy.loadClass(NodeInfo.class.getName())
                        .getConstructor(String.class, String.class, String.class)
                        .newInstance("test", "c", "v");
        Object foreign =
                Proxy.newProxyInstance(
                        copy,
                        new Class<?>[] {type},
                        (self, method, arguments) ->
                                method.getName().equals("info")
                                        ? info
                                        : MpregNode.class
                                                .getMethod(
                                                        method.getName(),
                                                        method.getParameterTypes())
                                                .invoke(node, arguments));
        return (AutoCloseable)
                copy.loadClass(BridgePublication.class.getName())
                        .getMethod("publish", type)
                        .invoke(null, foreign);
    }
}
