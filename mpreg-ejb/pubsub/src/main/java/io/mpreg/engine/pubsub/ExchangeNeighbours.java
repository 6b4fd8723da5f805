package io.mpreg.engine.pubsub;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.DefinitionGate;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.route.UnifiedRouter;
import java.util.Optional;
import java.util.function.Function;

/**
 * The other systems that pub/sub works with.
 *
 * @param queues creates the client by which guaranteed publications reach the queues that are bound
 *     to their topics; it must not create queues by sending to them
 * @param ownQueues such a client of the node itself, for publications without a guarantee
 * @param names the queues of persistent names
 * @param members the cluster; empty for a node that is alone
 */
public record ExchangeNeighbours(
        Optional<Function<ClientContext, NodeQueueClient>> queues,
        Optional<QueueClient> ownQueues,
        Optional<SubscriptionQueues> names,
        Optional<Members> members) {

    /** No other system. */
    public static final ExchangeNeighbours NONE =
            new ExchangeNeighbours(
                    Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /**
     * A cluster that has not started yet.
     *
     * @param gate the gate at which guaranteed publications wait while the node is not current
     * @param router the router that learns the interests of the other nodes
     */
    public record Members(Cluster cluster, DefinitionGate gate, UnifiedRouter router) {}
}
