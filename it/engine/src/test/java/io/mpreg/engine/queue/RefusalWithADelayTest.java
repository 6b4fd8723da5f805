package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.QueueFixture.Deliveries;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The delay of a rejection was silently ignored unless its action was DELAY. */
class RefusalWithADelayTest {

    private static final Duration THREE = Duration.ofSeconds(3);

    private final QueueFixture node = QueueFixture.inOrder();

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aRequeuedMessageWaitsAsLongAsWasSaid() {
        node.client.send("q", "m");
        Deliveries inbox = node.consume("q");
        inbox.last().nack(new Refusal(Refusal.Action.REQUEUE, THREE, "later"));
        node.advance(THREE.minusMillis(1));
        assertThat(inbox.got).hasSize(1);
        node.advance(Duration.ofMillis(1));
        assertThat(inbox.got).hasSize(2);
    }

    @Test
    void aDeadLetterCannotWait() {
        node.client.send("q", "m");
        Deliveries inbox = node.consume("q");
        Refusal wrong = new Refusal(Refusal.Action.DEAD_LETTER, THREE, "");
        assertThatThrownBy(() -> inbox.last().nack(wrong)).hasMessageContaining("delayMs");
        assertThat(inbox.last().ack().toCompletableFuture()).isCompletedWithValue(true);
    }

    @Test
    void theProtocolNeedsNoActionForADelay() {
        try (SessionNode session = new SessionNode()) {
            WireClient peer = session.connect();
            peer.ok("queue.send", "queue", "q", "payload", 1);
            peer.ok("queue.consume", "queue", "q");
            Object delivery = peer.push("delivery").get("delivery");
            assertThat(
                            peer.error(
                                    "queue.nack",
                                    "delivery",
                                    delivery,
                                    "action",
                                    "DEAD_LETTER",
                                    "delayMs",
                                    3000))
                    .isEqualTo("MPREG-1400");
            peer.ok("queue.nack", "delivery", delivery, "delayMs", 3000);
            session.time.advance(THREE.minusMillis(1));
            session.settle();
            assertThat(peer.pushes("delivery")).isEmpty();
            session.time.advance(Duration.ofMillis(1));
            session.settle();
            assertThat(peer.pushes("delivery")).hasSize(1);
        }
    }
}
