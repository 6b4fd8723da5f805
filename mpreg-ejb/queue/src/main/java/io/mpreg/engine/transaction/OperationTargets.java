package io.mpreg.engine.transaction;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.spi.client.PublicationProgress;
import java.util.Set;

/**
 * The port to the systems other than queues. Each method acts for the caller of its context,
 * through the gate.
 */
public interface OperationTargets {
    /**
     * Checks a publication, and returns the bound queues and those of names that get a copy.
     *
     * @param committed false to refuse it if a name or a link queue is full
     */
    Set<String> check(ClientContext context, Publication publication, boolean committed);

    /** Makes the checks of a publication that do not depend on its receivers. */
    void checkEarly(ClientContext context, Publication publication);

    /** Returns whether a guaranteed publication goes to another cluster. */
    boolean isExported(ClientContext context, Publication publication);

    /** Returns the message that a queue gets for a publication now. */
    QueueMessage copy(String queue, Publication publication);

    /** Waits for the publications that are on their way from this node to a name's queue. */
    void awaitEarlier(String queue);

    /** Checks an invalidation. */
    void check(ClientContext context, DeferredOperation.Invalidate invalidation);

    /** Checks a durable request. */
    void check(ClientContext context, RpcRequest request);

    /** Publishes to the receivers that lack the message, except the bound queues. */
    void publish(ClientContext context, Publication publication, PublicationProgress progress);

    /** Drops cache entries. */
    void invalidate(ClientContext context, DeferredOperation.Invalidate invalidation);

    /** Stores a durable request. */
    void submit(ClientContext context, RpcRequest request, Ulid operation);

    /** Creates a persistent name without a subscriber, unless it exists. */
    void declare(ClientContext context, SubscriptionSpec name);

    /** Creates the queue of a function with topics without a provider, unless it exists. */
    void declare(ClientContext context, FunctionSpec function);
}
