package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.test.TestNode;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Consumer methods and injected clients with streams. */
class StreamMethodTest {

    @Singleton
    public static class Orders {
        final List<Long> audited = new CopyOnWriteArrayList<>();

        @MpregConsumer(queue = "orders", group = "billing", maxRetries = 1)
        public void bill(String order) {}

        @MpregConsumer(queue = "orders", group = "audit")
        @MpregStream(retainTime = "7d", retainBytes = "1 GiB")
        public void audit(Delivery<String> order) {
            audited.add(order.offset().orElseThrow());
        }
    }

    @Singleton
    public static class Guest {
        final List<String> read = new CopyOnWriteArrayList<>();

        @MpregConsumer(queue = "theirs", maxRetries = 1)
        @MpregStream(from = "first")
        public void read(String text) {
            read.add(text);
        }
    }

    public static class Wrong {
        @MpregConsumer(queue = "a")
        @MpregStream(retainTime = "7")
        public void time(String text) {}

        @MpregConsumer(queue = "b")
        @MpregStream(retainBytes = "0")
        public void size(String text) {}

        @MpregConsumer(queue = "c")
        @MpregStream(from = "yesterday")
        public void position(String text) {}

        @MpregConsumer(queue = "d", maxDepth = 5)
        public void depth(String text) {}

        @MpregConsumer(queue = "d")
        @MpregStream(retainTime = "1h")
        public void unbounded(String text) {}

        @MpregConsumer(queue = "e")
        @MpregStream(from = "12")
        public void one(String text) {}

        @MpregConsumer(queue = "e")
        @MpregStream(from = "2026-01-31T08:30Z")
        public void two(String text) {}

        @MpregStream
        public void stray(String text) {}
    }

    @Test
    void anyMethodOfAQueueCreatesItAsTheDeclaredStream() {
        try (TestNode node = TestNode.start(Orders.class)) {
            QueueClient queues = node.bean(MpregClient.class).queues();
            QueueSettings settings = queues.info("orders").orElseThrow().settings();
            assertThat(settings.retainTime()).contains(Duration.ofDays(7));
            assertThat(settings.retainBytes()).hasValue(1L << 30);

            queues.send("orders", "apples");
            queues.send("orders", "pears");
            node.settle();
            queues.seek("orders", "audit", StreamPosition.offset(1));
            node.settle();
            assertThat(node.bean(Orders.class).audited).containsExactly(0L, 1L, 1L);

            assertThat(queues.read("orders", StreamPosition.FIRST, 9).messages()).hasSize(2);
            assertThat(queues.read("orders", StreamPosition.FIRST, 9, "#").messages()).isEmpty();
            try (var late =
                    queues.<String>consume(
                            ConsumerSpec.of("orders").group("late"), String.class, Delivery::ack)) {
                assertThat(late.start()).contains(new StreamStart(2, false));
            }
            assertThat(queues.deleteGroup("orders", "late")).isTrue();
        }
    }

    @Test
    void aMethodWithoutARetentionWaitsForItsStream() {
        try (TestNode node = TestNode.start(Guest.class)) {
            QueueClient queues = node.client().queues();
            assertThat(queues.info("theirs")).isEmpty();
            queues.create(QueueSpec.builder("theirs").retainTime(Duration.ofDays(1)).build());
            queues.send("theirs", "early");
            node.advance(Duration.ofSeconds(5));
            assertThat(node.bean(Guest.class).read).containsExactly("early");
        }
    }

    @Test
    void aMethodWithoutARetentionLeavesAnotherQueueAlone() {
        try (TestNode node = TestNode.start(Guest.class)) {
            QueueClient queues = node.client().queues();
            queues.send("theirs", "not for it");
            node.advance(Duration.ofSeconds(5));
            assertThat(node.bean(Guest.class).read).isEmpty();
            assertThat(queues.info("theirs").orElseThrow().settings().maxRetries()).isNotEqualTo(1);
            assertThat(node.takeFailures()).singleElement().asString().contains("is no stream");
        }
    }

    @Test
    void mistakesFailTheDeployment() {
        assertThatThrownBy(() -> TestNode.start(Wrong.class))
                .hasMessageContainingAll(
                        "Wrong.time(String): retainTime: it is '7'",
                        "Wrong.size(String): retainBytes: it is '0'",
                        "Wrong.position(String): from: it is 'yesterday'",
                        "Wrong.depth(String) sets it",
                        "gives the same group of queue 'e'",
                        "Wrong.stray(String): the method is no @MpregConsumer");
    }
}
