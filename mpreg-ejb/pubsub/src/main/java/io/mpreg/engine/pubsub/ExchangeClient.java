package io.mpreg.engine.pubsub;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Message;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.UserLimits;
import io.mpreg.engine.memory.IdIndex;
import io.mpreg.engine.pubsub.publish.GuaranteedPublisher;
import io.mpreg.engine.pubsub.publish.Publisher;
import io.mpreg.engine.pubsub.publish.WaitingPublications;
import io.mpreg.engine.pubsub.spi.LocalSubscription;
import io.mpreg.engine.pubsub.spi.OrderedPublisher;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.topic.TopicPattern;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Publishes and subscribes for one client, and tracks that client's subscription ids.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class ExchangeClient implements TopicClient, OrderedPublisher {

    /** Minimum number of ids at which ended subscriptions are purged. */
    private static final int MIN_PURGE_SIZE = 64;

    private final Exchange exchange;
    private final Subscribing subscribing;
    private final Publisher publisher;
    private final GuaranteedPublisher guaranteed;
    private final ClientContext context;
    private final WaitingPublications order;
    private final IdIndex<LocalSubscription> subscriptions = new IdIndex<>(LocalSubscription::id);
    private volatile Optional<NodeQueueClient> queues = Optional.empty();

    /** Number of ids at which the next purge runs. */
    private volatile int purgeAt = MIN_PURGE_SIZE;

    ExchangeClient(
            Exchange exchange,
            Subscribing subscribing,
            Publisher publisher,
            GuaranteedPublisher guaranteed,
            ClientContext context) {
        this.exchange = exchange;
        this.subscribing = subscribing;
        this.publisher = publisher;
        this.guaranteed = guaranteed;
        this.context = context;
        this.order = guaranteed.order();
    }

    @Override
    public PublishReceipt publish(Publication publication) {
        try {
            return publishAndWait(publication);
        } catch (MpregException e) {
            throw context.traffic().publicationRefused(e);
        }
    }

    private PublishReceipt publishAndWait(Publication publication) {
        if (publication.guarantee() != Guarantee.FIRE_AND_FORGET) {
            return publisher.result(guaranteed.publish(context, queues(), publication, order));
        }
        if (order.delays()) {
            return publisher.result(order.follow(context, publication));
        }
        return publisher.publish(context, publication);
    }

    @Override
    public boolean holdsBack() {
        return order.holds();
    }

    @Override
    public CompletionStage<PublishReceipt> publishAsync(Publication publication) {
        try {
            if (publication.guarantee() != Guarantee.FIRE_AND_FORGET) {
                return onCallbacks(guaranteed.publishAsync(context, queues(), publication, order));
            }
            CompletableFuture<PublishReceipt> outcome =
                    order.holds()
                            ? order.follow(context, publication)
                            : publisher.publishAsync(context, publication);
            return outcome.isDone() ? outcome : onCallbacks(outcome);
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(context.traffic().publicationRefused(e));
        }
    }

    private Optional<NodeQueueClient> queues() {
        Optional<NodeQueueClient> known = queues;
        if (known.isEmpty()) {
            known = exchange.queues(context);
            queues = known;
        }
        return known;
    }

    /* Moves dependent actions from the storage thread to the publisher's callback executor. */
    private CompletionStage<PublishReceipt> onCallbacks(CompletableFuture<PublishReceipt> outcome) {
        CompletableFuture<PublishReceipt> onCallbacks = new CompletableFuture<>();
        Runnable complete =
                () -> {
                    try {
                        onCallbacks.complete(Futures.join(outcome));
                    } catch (RuntimeException e) {
                        onCallbacks.completeExceptionally(context.traffic().publicationRefused(e));
                    }
                };
        outcome.whenComplete(
                (receipt, failure) -> {
                    try {
                        context.callbacks().execute(complete);
                    } catch (RuntimeException e) {
                        // The publisher is stopping, so this delays only the publisher.
                        complete.run();
                    }
                });
        return onCallbacks;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same instance
    public <T> Subscription subscribe(
            SubscriptionSpec given, Type type, MessageListener<T> listener) {
        SubscriptionSpec spec = exchange.withDefaults(context, given);
        @SuppressWarnings("unchecked") // the codec returns the given type
        MessageListener<Object> any = (MessageListener<Object>) listener;
        SubscriptionTerms terms = exchange.terms(context, spec);
        if (spec.durable().isPresent() && context.permissions().isPage()) {
            throw context.permissions()
                    .deny(
                            Action.SUBSCRIBE,
                            spec.durable().get(),
                            "a public page has no durable names");
        }
        if (spec.id().isEmpty()) {
            return withinShare(spec, terms, type, any, null);
        }
        String id = spec.id().get();
        LocalSubscription before = subscriptions.get(id);
        LocalSubscription handle = withinShare(spec, terms, type, any, before);
        LocalSubscription replaced = subscriptions.put(handle);
        if (replaced != null && replaced != before) {
            // Another thread subscribed under this id meanwhile.
            replaced.unsubscribe();
        }
        if (subscriptions.size() >= purgeAt) {
            subscriptions.removeIf(LocalSubscription::isOver);
            purgeAt = Math.max(MIN_PURGE_SIZE, 2 * subscriptions.size());
        }
        return handle;
    }

    @Override
    public List<Message<Payload>> latest(String pattern, int limit) {
        if (limit < 1) {
            throw MpregRequestException.field("limit", "it must be at least 1, was " + limit);
        }
        context.permissions().authorizeSubscription(TopicPattern.of(pattern));
        return exchange.latest(TopicPattern.of(pattern), limit).stream()
                .map(
                        message ->
                                new Message<>(
                                        message.id(),
                                        message.topic().value(),
                                        message.payload(),
                                        message.payload(),
                                        message.headers(),
                                        Instant.ofEpochMilli(message.timestamp()),
                                        true))
                .toList();
    }

    /* Counts the subscription for its user until it ends. A replacement always fits. */
    private LocalSubscription withinShare(
            SubscriptionSpec spec,
            SubscriptionTerms terms,
            Type type,
            MessageListener<Object> listener,
            @Nullable LocalSubscription before) {
        UserLimits limits = context.permissions().limits();
        limits.acquire(
                UserLimits.Resource.SUBSCRIPTIONS,
                before == null || before.isOver()
                        ? exchange.maxSubscriptions()
                        : Integer.MAX_VALUE);
        LocalSubscription handle;
        try {
            handle = subscribing.subscribe(context, spec, terms, type, listener, before);
        } catch (RuntimeException e) {
            limits.release(UserLimits.Resource.SUBSCRIPTIONS);
            throw e;
        }
        if (limits.apply()) {
            handle.ended()
                    .whenComplete((none, why) -> limits.release(UserLimits.Resource.SUBSCRIPTIONS));
        }
        return handle;
    }
}
