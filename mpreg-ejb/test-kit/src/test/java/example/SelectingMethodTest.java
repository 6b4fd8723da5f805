package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.selector.MpregSelector;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.test.TestNode;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Subscriber and consumer methods with selectors. */
class SelectingMethodTest {

    @Singleton
    public static class Orders {
        final List<String> seen = new CopyOnWriteArrayList<>();

        @MpregSubscribe("orders")
        @MpregSelector("amount > 100")
        public void watch(String order) {
            seen.add("watched " + order);
        }

        @MpregConsumer(queue = "orders")
        @MpregSelector("amount <= 100")
        public void ship(String order) {
            seen.add("shipped " + order);
        }
    }

    @Singleton
    public static class Malformed {
        @MpregSubscribe("orders")
        @MpregSelector("amount != 100")
        public void watch(String order) {}

        @MpregConsumer(queue = "orders")
        @MpregSelector("amount >")
        public void ship(String order) {}
    }

    public static class Wrong {
        @MpregSelector("amount > 100")
        public void stray(String order) {}
    }

    @Test
    void aMethodGetsWhatItSelects() {
        try (TestNode node = TestNode.start(Orders.class)) {
            MpregClient mpreg = node.bean(MpregClient.class);
            for (int amount : List.of(250, 5)) {
                Headers headers = Headers.NONE.withTyped("amount", amount);
                String order = "for " + amount;
                mpreg.topics().publish(Publication.on("orders").payload(order).headers(headers));
                mpreg.queues().send("orders", QueueMessage.of(order).headers(headers));
            }
            node.advance(Duration.ofSeconds(1));

            assertThat(node.bean(Orders.class).seen)
                    .containsExactlyInAnyOrder("watched for 250", "shipped for 5");
        }
    }

    @Test
    void aMalformedSelectorKeepsTheApplicationFromStarting() {
        assertThatThrownBy(() -> TestNode.start(Malformed.class).close())
                .hasMessageContaining("watch(String): value: at character 8: '!' is no operator")
                .hasMessageContaining("ship(String): value: at character");
    }

    @Test
    void aSelectorWithoutAReceiverKeepsTheApplicationFromStarting() {
        assertThatThrownBy(() -> TestNode.start(Wrong.class).close())
                .hasMessageContaining("stray(String): the method has neither @MpregSubscribe nor");
    }
}
