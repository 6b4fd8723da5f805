package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.engine.queue.QueueFixture.Deliveries;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * A broadcast that expired during its backoff freed its ordering key without waking the consumer.
 */
class ExpiredBroadcastHoldsUpItsKeyTest {
    @Test
    void theNextMessageOfTheKeyIsDelivered() {
        try (QueueFixture node = QueueFixture.inOrder()) {
            Deliveries inbox = node.consume("q");
            QueueMessage message =
                    QueueMessage.of("m").guarantee(Guarantee.BROADCAST).orderingKey("k");
            node.client.send("q", message.timeToLive(Duration.ofMillis(500)));
            Ulid second = node.client.send("q", message).messageId();
            node.runAll();
            inbox.last().nack("later");
            node.advance(Duration.ofMillis(600));
            assertThat(inbox.last().messageId()).isEqualTo(second);
        }
    }
}
