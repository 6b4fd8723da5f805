package io.mpreg.engine.transaction;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.gate.ClientContext;
import java.util.Set;

/**
 * The port to the systems other than queues. Each method acts for the caller of its context,
 * through the gate.
 */
public interface OperationTargets {
    /** Checks a publication, and returns the names of the queues that get a copy. */
    Set<String> check(ClientContext context, Publication publication);

    /** Makes the checks of a publication that do not depend on its receivers. */
    void checkEarly(ClientContext context, Publication publication);

    /** Returns the message that a bound queue gets for a publication. */
    QueueMessage copy(Publication publication);

    /** Checks an invalidation. */
    void check(ClientContext context, DeferredOperation.Invalidate invalidation);

    /** Checks a durable request. */
    void check(ClientContext context, RpcRequest request);

    /** Publishes to all receivers except the queues of this node. */
    void publish(ClientContext context, Publication publication);

    /** Drops cache entries. */
    void invalidate(ClientContext context, DeferredOperation.Invalidate invalidation);

    /** Stores a durable request. */
    void submit(ClientContext context, RpcRequest request, Ulid operation);

    /** Creates a persistent name without a subscriber, unless it exists. */
    void declare(ClientContext context, SubscriptionSpec name);
}
