package io.mpreg.engine.node;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.KeyPattern;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.pubsub.DeferredPublications;
import io.mpreg.engine.queue.spi.client.PublicationProgress;
import io.mpreg.engine.rpc.RpcEngine;
import io.mpreg.engine.transaction.OperationTargets;
import java.util.Set;

/** Connects transactions to the node's topics, cache and RPC. */
record SystemTargets(DeferredPublications topics, CacheEngine cache, RpcEngine rpc)
        implements OperationTargets {
    @Override
    public void checkEarly(ClientContext context, Publication publication) {
        topics.checkEarly(context, publication);
    }

    @Override
    public Set<String> check(ClientContext context, Publication publication, boolean committed) {
        return topics.check(context, publication, committed);
    }

    @Override
    public void check(ClientContext context, DeferredOperation.Invalidate invalidation) {
        Permissions permissions = context.permissions();
        permissions.authorize(Action.CACHE_WRITE, CacheNames.region(invalidation.region()));
        String selector = invalidation.selector();
        switch (invalidation.scope()) {
            case KEY, REMOVE -> CacheNames.key(selector);
            case DEPENDENCY ->
                    CacheNames.inputs(invalidation.region(), selector).stream()
                            .map(KeyRef::region)
                            .filter(cache.regions()::contains)
                            .forEach(region -> permissions.authorize(Action.CACHE_WRITE, region));
            case PATTERN -> KeyPattern.of(selector);
            case TAG -> CacheNames.tag(selector);
            case CLEAR -> {
                if (!selector.isEmpty()) {
                    throw MpregRequestException.field(
                            "selector", "the scope CLEAR drops the whole region and takes none");
                }
            }
        }
        invalidation
                .correlationId()
                .ifPresent(
                        id ->
                                context.gate()
                                        .admitHeaders(
                                                context.caller(),
                                                Headers.of(Headers.CORRELATION_ID, id)));
    }

    @Override
    public void check(ClientContext context, RpcRequest request) {
        rpc.checkSubmission(context, request);
    }

    @Override
    public boolean isExported(ClientContext context, Publication publication) {
        return topics.isExported(context, publication);
    }

    @Override
    public QueueMessage copy(String queue, Publication publication) {
        return topics.copy(queue, publication);
    }

    @Override
    public void awaitEarlier(String queue) {
        topics.awaitEarlier(queue);
    }

    @Override
    public void publish(
            ClientContext context, Publication publication, PublicationProgress progress) {
        topics.publish(context, publication, progress);
    }

    @Override
    public void invalidate(ClientContext context, DeferredOperation.Invalidate invalidation) {
        CacheClient region =
                cache.clients(context).region(invalidation.region(), invalidation.correlationId());
        String selector = invalidation.selector();
        switch (invalidation.scope()) {
            case KEY -> region.invalidate(selector);
            case PATTERN -> region.invalidatePattern(selector);
            case TAG -> region.invalidateTag(selector);
            case DEPENDENCY -> region.invalidateDependency(selector);
            case REMOVE -> region.remove(selector);
            case CLEAR -> region.clear();
        }
    }

    @Override
    public void submit(ClientContext context, RpcRequest request, Ulid operation) {
        rpc.client(context).submit(request, operation);
    }

    @Override
    public void declare(ClientContext context, SubscriptionSpec name) {
        topics.declare(context, name);
    }

    @Override
    public void declare(ClientContext context, FunctionSpec function) {
        rpc.declare(context, function);
    }
}
