package io.mpreg.engine.queue;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.Delivery;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The actions of a session, on the consumers and deliveries that a test has from the public API.
 */
public final class FrontEnd {

    private FrontEnd() {}

    public static void lost(Consumer consumer) {
        ((NodeConsumer) consumer).end(ConsumerEnd.LOST);
    }

    public static CompletionStage<BitSet> ackAll(List<? extends Delivery<?>> deliveries) {
        return NodeDelivery.ackAll(deliveries.stream().map(NodeDelivery.class::cast).toList());
    }
}
