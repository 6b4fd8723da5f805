package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.queue.QueueFixture.Deliveries;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A cancelled consumer could not settle its deliveries, so another consumer repeated the work. */
class CancelledConsumerSettlesTest {

    private final QueueFixture node = QueueFixture.inOrder();

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void nobodyElseGetsWhatAClosedConsumerWorksOn() {
        node.client.send("q", "m");
        Deliveries closed = node.consume("q");
        closed.consumer.close();
        Deliveries other = node.consume("q");
        assertThat(other.got).isEmpty();
        assertThat(closed.last().ack().toCompletableFuture()).isCompletedWithValue(true);
        node.runAll();
        assertThat(node.stats("q").inFlight()).isZero();
        assertThat(node.stats("q").acknowledged()).isEqualTo(1);
    }

    @Test
    void itsDeliveriesReturnWithoutAnAttemptWhenTheirTimeIsUp() {
        node.client.create(
                QueueSpec.builder("q")
                        .maxRetries(0)
                        .ackTimeout(Duration.ofSeconds(5))
                        .backoff(Duration.ZERO)
                        .build());
        node.client.send("q", "m");
        node.consume("q").consumer.close();
        Deliveries other = node.consume("q");
        node.advance(Duration.ofSeconds(5));
        assertThat(other.last().attempt()).isEqualTo(1);
    }

    @Test
    void whatItsListenerHasNotGotReturnsAtOnce() {
        for (int i = 0; i < 3; i++) {
            node.client.send("q", i);
        }
        List<Delivery<Payload>> got = new java.util.ArrayList<>();
        io.mpreg.api.queue.Consumer[] made = new io.mpreg.api.queue.Consumer[1];
        made[0] =
                node.client.<Payload>consume(
                        ConsumerSpec.of("q"),
                        Payload.class,
                        delivery -> {
                            got.add(delivery);
                            made[0].close();
                        });
        node.runAll();
        assertThat(got).hasSize(1);
        Deliveries other = node.consume("q");
        assertThat(other.texts()).containsExactly("1", "2");
        assertThat(other.got).allMatch(delivery -> delivery.attempt() == 1);
    }

    @Test
    void aBroadcastInHandCountsToo() {
        Deliveries one = node.consume(ConsumerSpec.of("q").id("one"));
        Deliveries two = node.consume(ConsumerSpec.of("q").id("two"));
        node.client.send("q", QueueMessage.of("m").guarantee(Guarantee.BROADCAST));
        node.runAll();
        one.consumer.close();
        two.last().ack();
        node.runAll();
        assertThat(node.stats("q").inFlight()).isEqualTo(1);
        one.last().ack();
        node.runAll();
        assertThat(node.stats("q").inFlight()).isZero();

        node.client.send("q", QueueMessage.of("n").guarantee(Guarantee.BROADCAST));
        node.runAll();
        two.consumer.close();
        two.last().nack("no");
        node.advance(Duration.ofMinutes(1));
        assertThat(node.stats("q").inFlight()).isZero();
    }

    @Test
    void aConnectionKeepsTheDeliveriesOfACancelledConsumer() {
        try (SessionNode session = new SessionNode()) {
            WireClient first = session.connect();
            WireClient second = session.connect();
            first.ok("queue.send", "queue", "q", "payload", 1);
            first.ok("queue.send", "queue", "q", "payload", 2);
            first.ok("queue.consume", "queue", "q", "consumer", "k");
            List<Map<String, Object>> got = first.pushes("delivery");
            assertThat(got).hasSize(2);
            first.ok("queue.cancel", "consumer", "k");
            second.ok("queue.consume", "queue", "q");
            assertThat(second.pushes("delivery")).isEmpty();
            assertThat(first.ok("queue.ack", "delivery", got.get(0).get("delivery")))
                    .containsEntry("acknowledged", 1L);
            first.cut();
            session.settle();
            assertThat(second.pushes("delivery")).hasSize(1);
        }
    }

    @Test
    void aDeliveryThatNobodyWorkedOnIsGivenBackWithoutCounting() {
        try (SessionNode session = new SessionNode()) {
            WireClient peer = session.connect();
            peer.ok("queue.send", "queue", "q", "payload", 1);
            peer.ok("queue.consume", "queue", "q", "consumer", "k");
            Object delivery = peer.push("delivery").get("delivery");
            peer.ok("queue.cancel", "consumer", "k");
            peer.ok("queue.nack", "delivery", delivery, "action", "RELEASE");
            peer.ok("queue.consume", "queue", "q");
            assertThat(peer.push("delivery")).containsEntry("attempt", 1L);
        }
    }
}
