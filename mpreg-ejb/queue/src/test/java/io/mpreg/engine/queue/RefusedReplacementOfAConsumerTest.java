package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.engine.queue.QueueNode.Inbox;
import org.junit.jupiter.api.Test;

/** A refused consume request ended the working consumer with the same id. */
class RefusedReplacementOfAConsumerTest {
    @Test
    void onlyAnAcceptedRequestReplacesTheConsumer() {
        try (QueueNode node = new QueueNode()) {
            ConsumerSpec spec = ConsumerSpec.of("q").id("c");
            Inbox working = node.consume(spec);
            Inbox other = node.consume("q");
            assertThatThrownBy(() -> node.consume(spec.exclusive(true)))
                    .hasMessageContaining("exclusive");
            other.consumer.close();
            node.client.send("q", "m");
            node.settle();
            assertThat(working.got).hasSize(1);
            assertThat(node.consume(spec.exclusive(true)).got).hasSize(1);
        }
    }
}
