package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.node.ThreadedNode;
import io.mpreg.engine.queue.QueueFixture.Deliveries;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A consumer was not notified when its queue was deleted. */
class ConsumerOfADeletedQueueTest {

    @Test
    void itsEndSaysWhy() {
        try (QueueFixture node = QueueFixture.inOrder()) {
            Deliveries inbox = node.consume("q");
            Deliveries closed = node.consume("q");
            closed.consumer.close();
            node.client.delete("q");
            node.runAll();
            assertThat(closed.consumer.ended()).isCompleted();
            CompletableFuture<Void> ended = inbox.consumer.ended().toCompletableFuture();
            assertThat(ended).isCompletedExceptionally();
            assertThatThrownBy(ended::join).hasMessageContaining("queue 'q' was deleted");
        }
    }

    @Test
    void aClientOfTheProtocolIsTold() {
        try (SessionNode node = new SessionNode()) {
            WireClient peer = node.connect();
            peer.ok("queue.create", "queue", "q");
            peer.ok("queue.consume", "queue", "q", "consumer", "k");
            peer.ok("queue.delete", "queue", "q");
            assertThat(peer.push("consumer.ended"))
                    .containsEntry("consumer", "k")
                    .containsEntry("reason", "DELETED")
                    .containsEntry("code", "MPREG-1404");
            assertThat(peer.error("queue.cancel", "consumer", "k")).isEqualTo("MPREG-1404");
        }
    }

    @Test
    void noRefusalOfATakeOvertakesTheNotice() {
        try (SessionNode node = new SessionNode()) {
            WireClient peer = node.connect();
            peer.ok("queue.create", "queue", "q");
            peer.ok("queue.pull", "queue", "q", "consumer", "k");
            peer.reads = false;
            peer.ok("ping");
            node.connect().ok("queue.delete", "queue", "q");
            peer.ask("queue.take", "consumer", "k");
            node.settle();
            peer.reads = true;
            peer.read();
            assertThat(peer.rest())
                    .extracting(frame -> frame.get("op"))
                    .containsExactly("ok", "consumer.ended", "take.ended");
        }
    }

    @Test
    void aRemoteConsumerEnds(@TempDir Path data) throws Exception {
        try (ThreadedNode node = ThreadedNode.withClients(data)) {
            node.bridged.queues().create(QueueSpec.named("q"));
            Consumer consumer = node.bridged.queues().consume("q", String.class, message -> {});
            node.direct.queues().delete("q");
            CompletableFuture<Void> ended = consumer.ended().toCompletableFuture();
            assertThatThrownBy(() -> ended.get(20, TimeUnit.SECONDS))
                    .hasMessageContaining("queue 'q' was deleted");
        }
    }
}
