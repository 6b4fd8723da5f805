package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.engine.pubsub.backlog.Backlog;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.publish.GuaranteedPublisher;
import io.mpreg.engine.pubsub.publish.MemoryPressure;
import java.util.Optional;

/**
 * The parts of this node's exchange that serve other nodes.
 *
 * @param queues the node's own queue client; empty if it has no queues
 */
public record LocalExchange(
        ExchangeContext shared,
        Backlog backlog,
        MemoryPressure pressure,
        GuaranteedPublisher guaranteed,
        Optional<QueueClient> queues) {}
