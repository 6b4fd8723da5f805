package io.mpreg.engine.rpc.durable;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.QueueVisitor;
import io.mpreg.engine.rpc.spi.RpcHost;

/**
 * The parts of a node that durable requests use.
 *
 * @param own the node's context, used to read arguments and write results
 */
public record CallServices(
        RpcHost host,
        OpenRequests requests,
        QueueClient queues,
        QueueVisitor visitor,
        ResultPublication.Publisher publisher,
        ClientContext own) {}
