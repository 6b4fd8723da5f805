package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.queue.QueueNode.Inbox;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Ten thousand acknowledgements of one broadcast took two minutes: each looked at all others. */
@Timeout(value = 30, unit = TimeUnit.SECONDS)
class BroadcastToManyTest {

    private static void broadcast(QueueNode node, int consumers) {
        node.client.create(QueueSpec.named("q"));
        List<Inbox> all = new ArrayList<>();
        for (int i = 0; i < consumers; i++) {
            Inbox inbox = new Inbox();
            inbox.consumer =
                    node.client.<Payload>consume(
                            ConsumerSpec.of("q").id("c" + i), Payload.class, inbox.got::add);
            all.add(inbox);
        }
        node.client.send("q", QueueMessage.of("m").guarantee(Guarantee.BROADCAST));
        node.settle();
        for (Inbox inbox : all) {
            Delivery<?> delivery = inbox.last();
            delivery.ack();
        }
        all.forEach(inbox -> inbox.consumer.close());
    }

    @Test
    void anAcknowledgementCostsTheSameHoweverManyThereAre() {
        try (QueueNode node = new QueueNode()) {
            broadcast(node, 10_000);
            assertThat(node.stats("q").inFlight()).isZero();
        }
    }

    @Test
    void thoseThatComeTogetherAreStoredTogether() {
        try (QueueNode node = new QueueNode()) {
            SimJournal journal = new SimJournal(node.platform);
            node.start(journal.store());
            broadcast(node, 1_000);
            journal.work();
            node.settle();
            assertThat(node.stats("q").inFlight()).isZero();
            assertThat(journal.status().liveRecords()).isEqualTo(1);
            assertThat(journal.status().bytes()).isLessThan(1 << 20);
        }
    }
}
