package io.mpreg.engine.rpc.durable;

import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.RpcHost;
import java.util.concurrent.atomic.LongAdder;

/**
 * The parts of a node that durable requests use.
 *
 * @param own the node's context, used to read arguments and write results
 * @param dropped counts the results that have made room for newer ones
 */
public record CallServices(
        RpcHost host,
        OpenRequests requests,
        NodeQueueClient queues,
        ResultPublication.Publisher publisher,
        ClientContext own,
        WaitingResults waiting,
        LongAdder dropped) {}
