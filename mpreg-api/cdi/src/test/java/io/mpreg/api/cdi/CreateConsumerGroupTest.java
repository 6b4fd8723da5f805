package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.QueueClient;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Creating a group that already has messages leaves none of them unsettled. */
class CreateConsumerGroupTest {

    /** Queues that deliver a waiting message as soon as a consumer registers. */
    @SuppressWarnings("unused") // called by reflection through Partial
    private record NotEmpty(MemoryNode node) {
        Consumer subscribeToTopicPattern(
                String pattern, Optional<String> group, Type type, DeliveryListener<?> listener) {
            Consumer consumer =
                    node.client("test", Codecs.plain())
                            .queues()
                            .consume(ConsumerSpec.of("q"), type, listener);
            node.queues.deliver("q", Payload.json("1"));
            return consumer;
        }
    }

    @Test
    void theTemporaryConsumerReleasesItsDeliveries() throws Exception {
        MemoryNode node = new MemoryNode("n");
        Partial.of(QueueClient.class, new NotEmpty(node)).createConsumerGroup("g", List.of("a.*"));
        assertThat(node.queues.awaitSettlement()).isEqualTo("release 1");
    }
}
