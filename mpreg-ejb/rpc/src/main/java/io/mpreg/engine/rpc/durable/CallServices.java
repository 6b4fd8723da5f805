package io.mpreg.engine.rpc.durable;

import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.spi.Moment;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.workflow.WorkflowServices;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The parts of a node that durable requests use.
 *
 * @param queues the node's own client
 * @param topics creates the waits for events of the requests in a queue, for one period
 * @param moments gives a request its place among this node's publications
 */
public record CallServices(
        WorkflowServices workflows,
        NodeQueueClient queues,
        Function<String, AwaitedTopics> topics,
        Supplier<Moment> moments) {

    public RpcHost host() {
        return workflows.host();
    }

    public OpenRequests requests() {
        return workflows.requests();
    }

    /** Returns the node's context, used to read arguments and write results. */
    public ClientContext own() {
        return workflows.own();
    }
}
