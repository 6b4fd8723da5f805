package io.mpreg.engine.system;

import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.queue.spi.QueueStore;
import java.util.Optional;

/**
 * Stores that replace the journals in a node's data folder. The node closes them.
 *
 * @param queues the store of queues and their messages
 * @param replicas the disk of replicated queues; empty for the data folder
 * @param registry the disk of the registry; empty for the data folder in a cluster, and for none
 *     without one
 */
public record NodeStores(
        QueueStore queues, Optional<ReplicaDisk> replicas, Optional<ReplicaDisk> registry) {
    public NodeStores(QueueStore queues) {
        this(queues, Optional.empty());
    }

    public NodeStores(QueueStore queues, Optional<ReplicaDisk> replicas) {
        this(queues, replicas, Optional.empty());
    }
}
