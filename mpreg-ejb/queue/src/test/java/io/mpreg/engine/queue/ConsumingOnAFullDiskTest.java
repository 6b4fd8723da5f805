package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.queue.QueueFixture.Deliveries;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A full disk says "consume", and refused the first consumer. */
class ConsumingOnAFullDiskTest {

    private final QueueFixture node = QueueFixture.inOrder();
    private final SimJournal journal = new SimJournal(node.platform);

    @AfterEach
    void stop() {
        node.close();
    }

    private void work() {
        for (int i = 0; i < 4; i++) {
            node.runAll();
            journal.work();
        }
        node.runAll();
    }

    private void settles(CompletionStage<Boolean> settling) {
        work();
        assertThat(settling.toCompletableFuture()).isCompletedWithValue(true);
    }

    /** Sends until the disk is full. */
    private int fill(String queue) {
        for (int sent = 0; sent < 1_000; sent++) {
            try {
                node.client.send(queue, "m".repeat(1_000));
            } catch (MpregStorageException e) {
                assertThat(e.code()).isEqualTo(ErrorCode.STORAGE_FULL);
                return sent;
            }
            work();
        }
        throw new AssertionError("the disk is not full");
    }

    private void start(int files) {
        journal.files(files);
        node.start(journal.store());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 6})
    void consumingFreesIt(int files) {
        start(files);
        for (int round = 0; round < 3; round++) {
            int sent = fill("q");
            assertThat(sent).isGreaterThan(8);
            Deliveries inbox = node.consume(ConsumerSpec.of("q").prefetch(1_000));
            work();
            assertThat(inbox.got).hasSize(sent);
            for (Delivery<?> delivery : inbox.got) {
                settles(delivery.ack());
            }
            inbox.consumer.close();
            node.advance(Duration.ofSeconds(1));
            work();
        }
    }

    @Test
    void aSecondGroupAndAPausedQueueConsumeToo() {
        start(6);
        node.client.send("q", "first");
        node.client.pause("q");
        int sent = 1 + fill("q");
        node.client.resume("q");
        Deliveries one = node.consume(ConsumerSpec.of("q").prefetch(1_000));
        Deliveries other = node.consume(ConsumerSpec.of("q").group("other"));
        work();
        assertThat(one.got).hasSize(sent);
        assertThatThrownBy(() -> node.client.send("q", "more"))
                .isInstanceOf(MpregStorageException.class);
        one.got.forEach(Delivery::ack);
        work();
        node.advance(Duration.ofSeconds(1));
        work();
        node.client.send("q", "for both");
        work();
        assertThat(other.texts()).containsExactly("\"for both\"");

        node.engine.close();
        node.start(journal.store());
        assertThat(node.consume(ConsumerSpec.of("q").group("other")).got).hasSize(1);
    }

    @Test
    void everyGroupMayAcknowledgeAndRefuse() {
        start(6);
        node.client.send("q", "first");
        Deliveries one = node.consume(ConsumerSpec.of("q").prefetch(1_000));
        Deliveries other = node.consume(ConsumerSpec.of("q").group("other").prefetch(1_000));
        fill("q");
        work();
        for (Delivery<?> delivery : one.got) {
            settles(delivery.ack());
        }
        settles(other.last().nack("not yet"));
    }
}
