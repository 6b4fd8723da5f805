package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.queue.QueueFixture.Deliveries;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The heap use of queues was missing from the node's memory budget. */
class HeapOfQueuesTest {

    private static final String LONG = "m".repeat(100_000);

    private final MemoryBudget memory = new MemoryBudget(4 << 20, Runnable::run);
    private final QueueFixture node = QueueFixture.inOrder(QueueEngineSettings.defaults(), memory);

    @AfterEach
    void stop() {
        node.close();
    }

    private int sendUntilRefused(QueueMessage message) {
        for (int sent = 0; sent < 90_000; sent++) {
            try {
                node.client.send("q", message);
            } catch (MpregLimitException e) {
                assertThat(e.code()).isEqualTo(ErrorCode.LIMIT_REACHED);
                assertThat(e).hasMessageContaining("mpreg.node.memory");
                return sent;
            }
        }
        throw new AssertionError("nothing was refused");
    }

    @Test
    void messagesAreRefusedWhenTheirPlacesInTheQueueFillTheBudget() {
        int sent = sendUntilRefused(QueueMessage.of("m"));
        assertThat(sent).isBetween(10_000, 30_000);
        assertThat(memory.usedByAccount().get("queues")).isBetween(3L << 20, 4L << 20);
        Deliveries inbox = node.consume(ConsumerSpec.of("q").prefetch(50_000));
        inbox.got.forEach(Delivery::ack);
        node.runAll();
        assertThat(memory.used()).isLessThan(1 << 20);
        node.client.send("q", "again");
    }

    @Test
    void aDeletedQueueGivesItsMemoryBack() {
        sendUntilRefused(QueueMessage.of("m"));
        node.client.delete("q");
        assertThat(memory.used()).isLessThan(1 << 20);
    }

    @Test
    void longMessagesWaitOnTheDiskWhenTheBudgetIsUsedUp() {
        node.client.create(QueueSpec.named("q"));
        memory.account("others").add(4 << 20);
        for (int i = 0; i < 100; i++) {
            node.client.send("q", LONG);
        }
        assertThat(node.consume("q").got).hasSize(64);
    }

    @Test
    void whatNoDiskKeepsIsRefused() {
        QueueMessage now = QueueMessage.of(LONG).guarantee(Guarantee.FIRE_AND_FORGET);
        node.client.create(QueueSpec.named("q"));
        for (int i = 0; i < 100; i++) {
            node.client.<Payload>consume(
                    ConsumerSpec.of("q").group("g" + i % 60), Payload.class, delivery -> {});
        }
        assertThatThrownBy(
                        () -> {
                            for (int i = 0; i < 10; i++) {
                                node.client.send("q", now);
                            }
                        })
                .hasMessageContaining("mpreg.node.memory");
        node.runAll();
        assertThat(memory.used()).isLessThan(1 << 20);
    }

    @Test
    void aLateAcknowledgementDoesNotReserveMemoryForADeletedQueue() {
        sendUntilRefused(QueueMessage.of("m"));
        Deliveries inbox = node.consume("q");
        inbox.consumer.close();
        node.client.delete("q");
        long used = memory.used();
        inbox.got.forEach(Delivery::ack);
        assertThat(memory.used()).isEqualTo(used);
    }
}
