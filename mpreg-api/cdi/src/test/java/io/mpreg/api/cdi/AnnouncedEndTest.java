package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.MpregSubscribe;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Methods take the announcement of a request's end as its result. */
class AnnouncedEndTest {

    private static final Payload END =
            Payload.json(
                    """
                    {"requestId":"r","results":{"pay":{"cents":5}},"successRate":100.0,
                     "outcomes":{"pay":{"status":"SUCCEEDED"}},"state":"COMPENSATED"}""");

    public record Payment(int cents) {}

    @Singleton
    public static class Listeners {
        final List<String> heard = new CopyOnWriteArrayList<>();

        @MpregConsumer(queue = "ends")
        public void done(RpcResult result) {
            heard.add(result.state() + " " + result.result("pay").as(Payment.class).cents());
        }

        @MpregSubscribe("ends")
        public void announced(Message<RpcResult> message) {
            done(message.body());
        }
    }

    @Test
    void theValuesDecodeToTheTypesOfTheApplication() throws Exception {
        try (MemoryNode node = MemoryNode.published("n");
                SeContainer container = Container.of(Listeners.class)) {
            node.awaitRegistration();
            node.awaitRegistration();

            node.topics.publish("ends", END);
            node.queues.deliver("ends", END);
            node.queues.awaitSettlement();

            assertThat(container.select(Listeners.class).get().heard)
                    .containsExactly("COMPENSATED 5", "COMPENSATED 5");
        }
    }
}
