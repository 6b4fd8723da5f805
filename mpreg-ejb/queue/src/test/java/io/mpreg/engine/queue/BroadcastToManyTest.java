package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.queue.QueueFixture.Deliveries;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Ten thousand acknowledgements of one broadcast took two minutes: each looked at all others. */
@Timeout(value = 30, unit = TimeUnit.SECONDS)
class BroadcastToManyTest {

    private static void broadcast(QueueFixture node, int consumers) {
        node.client.create(QueueSpec.named("q"));
        List<Deliveries> all = new ArrayList<>();
        for (int i = 0; i < consumers; i++) {
            Deliveries inbox = new Deliveries();
            inbox.consumer =
                    node.client.<Payload>consume(
                            ConsumerSpec.of("q").id("c" + i), Payload.class, inbox.got::add);
            all.add(inbox);
        }
        node.client.send("q", QueueMessage.of("m").guarantee(Guarantee.BROADCAST));
        node.runAll();
        for (Deliveries inbox : all) {
            Delivery<?> delivery = inbox.last();
            delivery.ack();
        }
        all.forEach(inbox -> inbox.consumer.close());
    }

    @Test
    void anAcknowledgementCostsTheSameHoweverManyThereAre() {
        try (QueueFixture node = QueueFixture.inOrder()) {
            broadcast(node, 10_000);
            assertThat(node.stats("q").inFlight()).isZero();
        }
    }

    @Test
    void thoseThatComeTogetherAreStoredTogether() {
        try (QueueFixture node = QueueFixture.inOrder()) {
            SimJournal journal = new SimJournal(node.platform);
            node.start(journal.store());
            broadcast(node, 1_000);
            journal.work();
            node.runAll();
            assertThat(node.stats("q").inFlight()).isZero();
            assertThat(journal.status().liveRecords()).isEqualTo(1);
            assertThat(journal.status().bytes()).isLessThan(1 << 20);
        }
    }
}
