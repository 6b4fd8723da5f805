package io.mpreg.engine.system;

import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.queue.spi.QueueStore;
import java.util.Optional;

/**
 * Stores that replace the journals in a node's data folder. The node closes them.
 *
 * @param queues the store of queues and their messages
 * @param durables the store of durable subscriptions
 * @param replicas the disk of replicated queues; empty for the data folder
 * @param registry the disk of the registry; empty for the data folder in a cluster, and for none
 *     without one
 */
public record NodeStores(
        QueueStore queues,
        DurableStore durables,
        Optional<ReplicaDisk> replicas,
        Optional<ReplicaDisk> registry) {
    public NodeStores(QueueStore queues, DurableStore durables) {
        this(queues, durables, Optional.empty());
    }

    public NodeStores(QueueStore queues, DurableStore durables, Optional<ReplicaDisk> replicas) {
        this(queues, durables, replicas, Optional.empty());
    }
}
