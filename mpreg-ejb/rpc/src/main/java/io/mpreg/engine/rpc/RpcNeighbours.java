package io.mpreg.engine.rpc;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.declaration.ApplicationOutboxes;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.spi.TopicCollector;
import io.mpreg.engine.queue.QueueLeaders;
import io.mpreg.engine.queue.spi.LongRetries;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.rpc.spi.TriggerTopics;
import java.util.Optional;
import java.util.function.Function;

/**
 * The other systems that RPC works with.
 *
 * @param queues creates the queue client that stores durable requests; empty refuses them
 * @param results the cache for results of cacheable functions
 * @param members the cluster, which needs queues; empty for a node that is alone
 * @param collectors keep the events that durable requests wait for; empty without pub/sub
 * @param retries the tries of a step that has no rule of its own
 * @param outboxes may have the signal or event of a wait; empty without a registry
 */
public record RpcNeighbours(
        TriggerTopics topics,
        Optional<Function<ClientContext, NodeQueueClient>> queues,
        ResultCache results,
        Optional<Members> members,
        Optional<TopicCollector.Source> collectors,
        LongRetries retries,
        Optional<ApplicationOutboxes> outboxes) {

    /** No other system. */
    public static final RpcNeighbours NONE =
            new RpcNeighbours(
                    TriggerTopics.NONE, Optional.empty(), ResultCache.NONE, Optional.empty());

    /** Creates the neighbours of an engine whose awaited events are not kept. */
    public RpcNeighbours(
            TriggerTopics topics,
            Optional<Function<ClientContext, NodeQueueClient>> queues,
            ResultCache results,
            Optional<Members> members) {
        this(
                topics,
                queues,
                results,
                members,
                Optional.empty(),
                new LongRetries(QueueEngineSettings.defaults().longBackoff()),
                Optional.empty());
    }

    /** A cluster that has not started yet, and the leaders of its replicated queues. */
    public record Members(Cluster cluster, QueueLeaders leaders) {}
}
