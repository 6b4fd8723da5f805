package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregThrottle;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.test.TestNode;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Consumer methods whose queues have limits. */
class ThrottledMethodTest {

    @Singleton
    public static class Texts {
        final List<String> sent = new CopyOnWriteArrayList<>();

        @MpregConsumer(queue = "sms", concurrency = 4)
        @MpregThrottle(ratePerSecond = 0.5, maxInFlight = 2)
        public void send(String text) {
            sent.add(text);
        }
    }

    public static class Wrong {
        @MpregConsumer(queue = "a")
        @MpregThrottle(ratePerSecond = -2)
        public void negative(String text) {}

        @MpregConsumer(queue = "b")
        @MpregThrottle(maxInFlight = 1)
        public void one(String text) {}

        @MpregConsumer(queue = "b")
        @MpregThrottle(maxInFlight = 2)
        public void two(String text) {}

        @MpregConsumer(queue = "c")
        @MpregThrottle
        public void empty(String text) {}

        @MpregThrottle(maxInFlight = 1)
        public void stray(String text) {}
    }

    @Test
    void theRateFollowsTheVirtualTime() {
        try (TestNode node = TestNode.start(Texts.class)) {
            QueueClient queues = node.bean(MpregClient.class).queues();
            assertThat(queues.info("sms").orElseThrow().settings().maxInFlight()).hasValue(2);
            List.of("a", "b", "c", "d").forEach(text -> queues.send("sms", text));
            node.advance(Duration.ofSeconds(5));
            assertThat(node.bean(Texts.class).sent).containsExactly("a", "b", "c");
        }
    }

    @Test
    void wrongLimitsKeepTheApplicationFromStarting() {
        assertThatThrownBy(() -> TestNode.start(Wrong.class).close())
                .hasMessageContainingAll(
                        "negative(String): ratePerSecond: it must be",
                        "gives queue 'b'",
                        "empty(String): ratePerSecond: the annotation sets no limit",
                        "stray(String): the method is no @MpregConsumer");
    }
}
