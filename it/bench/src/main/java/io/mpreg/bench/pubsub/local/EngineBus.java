package io.mpreg.bench.pubsub.local;

import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.faults.local.LocalPubSub;

/** The pub/sub of a node, with a wildcard subscriber that blocks the publisher when it is full. */
final class EngineBus implements LocalBus {

    private final LocalPubSub node = new LocalPubSub(PubSubSettings.defaults());
    private final TopicClient publisher = node.client("publisher");
    private final Object value;

    EngineBus(Object value, Arrivals arrivals) {
        this.value = value;
        node.client("subscriber")
                .subscribe(
                        SubscriptionSpec.of("bench.*.created").onSlow(SlowConsumerPolicy.BLOCK),
                        value.getClass(),
                        message -> arrivals.count());
    }

    @Override
    public void publish(int messages) {
        for (int i = 0; i < messages; i++) {
            publisher.publish("bench.orders.created", value);
        }
    }

    @Override
    public void close() {
        node.close();
    }
}
