package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.queue.MemoryStore;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Messages that a consumer, function or listener sends stay in the timeline of their cause. */
class OneTimelineTest {

    @Test
    void showsWhatOneMessageCausedInAllSystems() {
        RpcFixture node = RpcFixture.withTopics(new MemoryStore(), true);
        node.client.register(
                FunctionSpec.named("check"),
                call -> {
                    node.topics.publish("orders.checked", call.arg(0, String.class));
                    return null;
                });
        node.queues.create(QueueSpec.named("orders"));
        node.queues.<String>consume(
                ConsumerSpec.of("orders"),
                String.class,
                delivery -> {
                    node.client.callAsync("check", delivery.payload());
                    delivery.ack();
                });
        node.topics.<String>subscribe(
                SubscriptionSpec.of("orders.checked"),
                String.class,
                message -> node.queues.sendAsync("shipping", QueueMessage.of(message.payload())));
        node.queues.sendAsync("orders", QueueMessage.of("order").correlationId("order-17"));
        node.drain();
        List<String> types =
                node.monitor.client().timelineOfCorrelation("order-17").stream()
                        .map(MonitorEvent::type)
                        .toList();
        assertThat(types)
                .containsSubsequence(
                        "queue.enqueued",
                        "queue.delivered",
                        "rpc.started",
                        "rpc.command.started",
                        "message.published",
                        "message.delivered",
                        "queue.enqueued");
    }
}
