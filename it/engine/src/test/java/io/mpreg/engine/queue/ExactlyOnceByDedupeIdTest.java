package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.queue.QueueFixture.Deliveries;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** EXACTLY_ONCE with a dedupe id was delivered twice by a queue without deduplication. */
class ExactlyOnceByDedupeIdTest {

    private final QueueFixture node = QueueFixture.inOrder();

    @AfterEach
    void stop() {
        node.close();
    }

    private SendReceipt send() {
        return node.client.send(
                "q", QueueMessage.of("m").guarantee(Guarantee.EXACTLY_ONCE).dedupeId("d"));
    }

    @Test
    void aSecondSendIsADuplicateAsLongAsTheMessageWaits() {
        SendReceipt first = send();
        node.advance(Duration.ofHours(1));
        SendReceipt second = send();
        assertThat(second.duplicate()).isTrue();
        assertThat(second.messageId()).isEqualTo(first.messageId());
        assertThat(node.consume("q").got).hasSize(1);
    }

    @Test
    void itIsRememberedForTheWindowAfterTheAcknowledgement() {
        SimJournal journal = new SimJournal(node.platform);
        node.start(journal.store());
        node.client.create(
                QueueSpec.builder("q").dedupeWindow(Duration.ofMinutes(1)).maxRetries(0).build());
        send();
        node.advance(Duration.ofMinutes(2));
        node.consume("q").last().ack();
        node.runAll();
        node.engine.close();
        node.start(journal.store());
        assertThat(send().duplicate()).isTrue();
        node.advance(Duration.ofMinutes(2));
        assertThat(send().duplicate()).isFalse();
    }

    @Test
    void whatIsGivenUpIsForgottenAndKnownAgainWhenItIsRedriven() {
        send();
        Deliveries inbox = node.consume("q");
        inbox.last().nack(Refusal.deadLetter("no"));
        node.runAll();
        assertThat(node.client.redrive("q", RedriveSpec.all())).isEqualTo(1);
        assertThat(send().duplicate()).isTrue();
        node.client.purge("q");
        node.runAll();
        inbox.last().nack(Refusal.deadLetter("no"));
        node.runAll();
        assertThat(send().duplicate()).isFalse();
    }

    @Test
    void theProtocolTakesBothIds() {
        try (SessionNode session = new SessionNode()) {
            WireClient peer = session.connect();
            String id = "01ARZ3NDEKTSV4RRFFQ69G5FAV";
            Object[] message = {
                "queue", "q", "guarantee", "EXACTLY_ONCE", "messageId", id, "dedupeId", "d"
            };
            assertThat(peer.ok("queue.send", message)).containsEntry("duplicate", false);
            assertThat(peer.ok("queue.send", message)).containsEntry("duplicate", true);
            message[5] = "01ARZ3NDEKTSV4RRFFQ69G5FAW";
            assertThat(peer.ok("queue.send", message))
                    .containsEntry("duplicate", true)
                    .containsEntry("messageId", id);
        }
    }
}
