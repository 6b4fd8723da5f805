package io.mpreg.engine.federation.durable;

import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.QueueLeaders;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.OrderedSends;

/**
 * The node's access to the queues in which federation keeps messages and ids. Callbacks run on the
 * threads of the stores.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class FederationQueues {

    final NodeQueueClient client;

    /** A client whose sends do not create a deleted queue again, with other settings. */
    final QueueClient existing;

    final OrderedSends ordered;
    final QueueLeaders leaders;

    private final FederationHost host;
    private final QueueEngine engine;

    public FederationQueues(FederationHost host, QueueEngine engine) {
        this.host = host;
        this.engine = engine;
        client = engine.client(host.ownContext(Runnable::run));
        existing = engine.nonCreating(host.ownContext(Runnable::run));
        ordered = engine.ordered(host.ownContext(Runnable::run));
        leaders = engine.leaders();
    }

    boolean exists(String queue) {
        return ordered.replicas(queue) > 0;
    }

    /** Returns the number of replicas that {@code mpreg.queue.replicas} gives a name. */
    int configuredReplicas(String queue) {
        return engine.replicas(QueueSpec.builder(queue).durability(Durability.DISK).build());
    }

    /** Returns the replicas of a new queue: as configured, or 1 on a node that is alone. */
    int replicas(String queue) {
        return host.node.cluster().isPresent() ? configuredReplicas(queue) : 1;
    }

    /** Returns whether the creation of a queue with some replicas would not have to wait. */
    boolean canCreate(int replicas) {
        return host.isCurrent()
                && host.node
                                .cluster()
                                .map(
                                        cluster ->
                                                cluster.standing()
                                                        .quorum()
                                                        .places(cluster.members().size()))
                                .orElse(1)
                        >= replicas;
    }
}
