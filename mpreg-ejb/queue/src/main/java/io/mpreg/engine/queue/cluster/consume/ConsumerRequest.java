package io.mpreg.engine.queue.cluster.consume;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import java.lang.reflect.Type;

/**
 * A consumer as its client has asked for it.
 *
 * @param id the id of the specification, or a generated one
 */
public record ConsumerRequest(
        ConsumerSpec spec,
        String id,
        LocalConsumer.Client client,
        Type type,
        DeliverySink<NodeDelivery> listener) {}
