package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.queue.QueueFixture.Deliveries;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A single-active queue spread FIRE_AND_FORGET messages over all its consumers. */
class OneActiveConsumerGetsAllTest {

    private final QueueFixture node = QueueFixture.inOrder();

    @AfterEach
    void stop() {
        node.close();
    }

    private void send(int from, int to) {
        for (int i = from; i < to; i++) {
            node.client.send("q", QueueMessage.of(i).guarantee(Guarantee.FIRE_AND_FORGET));
            node.runAll();
        }
    }

    @Test
    void theFirstOneGetsWhatIsForThoseWhoAreThere() {
        node.client.create(QueueSpec.builder("q").singleActive(true).build());
        Deliveries first = node.consume("q");
        Deliveries second = node.consume("q");
        send(0, 10);
        assertThat(first.got).hasSize(10);
        assertThat(second.got).isEmpty();
        first.consumer.close();
        send(10, 12);
        assertThat(second.texts()).containsExactly("10", "11");
    }
}
