package io.mpreg.engine.transaction;

import static io.mpreg.engine.transaction.CrashableNode.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Changes of a queue's settings while it has messages. */
class QueueConfigurationTest {
    private final CrashableNode node = new CrashableNode();
    private final QueueClient queues = node.client.queues();
    private final List<Delivery<String>> got = new ArrayList<>();

    private static QueueSpec.Builder queue() {
        return QueueSpec.builder("a");
    }

    @Test
    void aSmallerDepthKeepsWaitingAndPreparedMessagesAndSurvivesARestart() {
        queues.send("a", "1");
        Ulid id = node.prepare(node.send("a", "2"));
        QueueSettings changed = queues.configure(queue().maxDepth(1).build());
        assertFails(ErrorCode.LIMIT_REACHED, () -> queues.send("a", "3"));
        node.restart();
        node.transactions.commit(id);
        assertThat(node.client.queues().info("a").orElseThrow().settings()).isEqualTo(changed);
        assertThat(node.waiting("a")).containsExactly("1", "2");
    }

    @Test
    void aShorterTimeoutAndFewerRetriesApplyToLaterDeliveries() {
        Ulid first = queues.send("a", "1").messageId();
        queues.consume("a", String.class, got::add);
        node.settle();
        queues.configure(queue().ackTimeout(Duration.ofSeconds(2)).maxRetries(0).build());
        queues.send("a", "2");
        node.advance(4);
        assertThat(queues.deadLetters("a", 10))
                .extracting(DeadLetter::messageId)
                .hasSize(1)
                .doesNotContain(first);
        queues.configure(queue().deadLetter(false).build());
        node.advance(30);
        assertThat(queues.deadLetters("a", 10)).hasSize(1);
        assertThat(queues.info("a").orElseThrow().stats().inFlight()).isZero();
    }

    @Test
    void deduplicationCanBeTurnedOnAndOff() {
        queues.create(queue().build());
        for (Dedupe mode : List.of(Dedupe.ID, Dedupe.FINGERPRINT, Dedupe.OFF)) {
            queues.configure(queue().dedupe(mode).build());
            QueueMessage message = QueueMessage.of(mode.name()).dedupeId(mode.name());
            assertThat(queues.send("a", message).duplicate()).isFalse();
            assertThat(queues.send("a", message).duplicate()).isEqualTo(mode != Dedupe.OFF);
        }
    }

    @Test
    void keepingADeliveryAliveNeverShortensItsTime() {
        queues.create(queue().maxRetries(0).build());
        queues.send("a", "1");
        queues.consume("a", String.class, got::add);
        node.settle();
        got.get(0).keepAlive(Duration.ofSeconds(1));
        node.advance(20);
        got.get(0).keepAlive(Duration.ofSeconds(60));
        got.get(0).extend(Duration.ofSeconds(1));
        got.get(0).keepAlive(Duration.ofSeconds(1));
        node.advance(59);
        assertThat(queues.deadLetters("a", 1)).isEmpty();
        node.advance(2);
        assertThat(queues.deadLetters("a", 1)).hasSize(1);
    }
}
