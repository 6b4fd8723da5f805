package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.test.TestNode;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A long backlog behind one failing key, in annotated methods of the edition 0.5. */
@Tag("slow")
class FailingKeyTest {

    @Singleton
    static class Partners {
        final AtomicInteger served = new AtomicInteger();

        @MpregConsumer(queue = "queue")
        void queue(String partner) {
            call(partner);
        }

        @MpregConsumer(queue = "stream")
        @MpregStream(retainTime = "7d")
        void stream(String partner) {
            call(partner);
        }

        @MpregFunction(value = "call", topics = "function")
        void call(String partner) {
            if (partner.equals("bad")) {
                throw new IllegalStateException("down");
            }
            served.incrementAndGet();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue", "stream", "function"})
    void otherKeysPassFiftyThousandMessages(String target) {
        try (TestNode node =
                TestNode.start(Map.of("mpreg.client.compatibility", "0.5"), Partners.class)) {
            for (int i = 1; i <= 50_500; i++) {
                String partner = i % 101 == 0 ? "good" : "bad";
                if (target.equals("function")) {
                    node.client()
                            .topics()
                            .publish(
                                    Publication.on(target)
                                            .payload(partner)
                                            .guarantee(Guarantee.AT_LEAST_ONCE)
                                            .copies(CopyOptions.NONE.orderingKey(partner)));
                } else {
                    node.client()
                            .queues()
                            .sendAsync(target, QueueMessage.of(partner).orderingKey(partner));
                }
            }
            node.advance(Duration.ofSeconds(15));

            node.takeFailures();
            assertThat(node.bean(Partners.class).served).hasValue(500);
        }
    }
}
