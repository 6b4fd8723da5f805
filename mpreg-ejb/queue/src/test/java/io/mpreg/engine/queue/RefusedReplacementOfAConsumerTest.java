package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.engine.queue.QueueFixture.Deliveries;
import org.junit.jupiter.api.Test;

/** A refused consume request ended the working consumer with the same id. */
class RefusedReplacementOfAConsumerTest {
    @Test
    void onlyAnAcceptedRequestReplacesTheConsumer() {
        try (QueueFixture node = QueueFixture.inOrder()) {
            ConsumerSpec spec = ConsumerSpec.of("q").id("c");
            Deliveries working = node.consume(spec);
            Deliveries other = node.consume("q");
            assertThatThrownBy(() -> node.consume(spec.exclusive(true)))
                    .hasMessageContaining("exclusive");
            other.consumer.close();
            node.client.send("q", "m");
            node.runAll();
            assertThat(working.got).hasSize(1);
            assertThat(node.consume(spec.exclusive(true)).got).hasSize(1);
        }
    }
}
