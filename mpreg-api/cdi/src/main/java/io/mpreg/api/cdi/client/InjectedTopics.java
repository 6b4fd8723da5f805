package io.mpreg.api.cdi.client;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.receiver.Listeners;
import io.mpreg.api.spi.EarlyDeclarer;
import io.mpreg.api.spi.StartupHold;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.api.transaction.DeferredOperation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The topics of the current node. Subscriptions survive its replacement. */
public final class InjectedTopics implements TopicClient {

    private final NodeTracker node;
    private final Joining joining;
    private final Listeners listeners;
    private final CapturedValues values;

    InjectedTopics(NodeTracker node, Joining joining, Listeners listeners) {
        this.node = node;
        this.joining = joining;
        this.listeners = listeners;
        this.values = new CapturedValues(node.carriers());
    }

    private TopicClient topics() {
        return node.client().topics();
    }

    private TopicClient topics(Publication publication) {
        node.startup().sends(StartupHold.TOPICS);
        TopicClient topics = topics();
        node.prerequisites().meetFor(publication);
        return topics;
    }

    @Override
    public PublishReceipt publish(Publication given) {
        Publication publication = values.onto(given);
        node.startup().sends(StartupHold.TOPICS);
        return joining.joins(publication.transactions(), publication.payload())
                ? joining.defer(
                                publication.payload(),
                                operations -> operations.publish(publication))
                        .receipt()
                : publishNow(publication);
    }

    private PublishReceipt publishNow(Publication publication) {
        if (publication.guarantee() == Guarantee.FIRE_AND_FORGET) {
            return topics(publication).publish(publication);
        }
        return node.early()
                .route(
                        publication.topic(),
                        () -> topics().publish(publication),
                        () ->
                                joining.early(operations -> operations.publish(publication))
                                        .map(DeferredOperation.Publish::receipt));
    }

    @Override
    public CompletionStage<PublishReceipt> publishAsync(Publication publication) {
        return joining.joins(publication.transactions(), publication.payload())
                ? joining.completed(() -> publish(publication))
                : joining.async(
                        EarlyDeclarer.TOPICS,
                        () -> publish(publication),
                        () -> topics(publication).publishAsync(values.onto(publication)));
    }

    @Override
    public void publishUnconfirmed(Publication publication) {
        if (joining.joins(publication.transactions(), publication.payload())) {
            TopicClient.super.publishUnconfirmed(publication);
        } else {
            topics(publication).publishUnconfirmed(values.onto(publication));
        }
    }

    @Override
    public <T> Subscription subscribe(
            SubscriptionSpec spec, Type type, MessageListener<T> listener) {
        TrackedRegistration<Subscription> tracked = listeners.subscription(spec, type, listener);
        return new SubscriptionHandle(
                node,
                spec.persistent() ? node.early().register(tracked, spec) : node.register(tracked));
    }

    @Override
    public List<Message<Payload>> latest(String pattern, int limit) {
        return topics().latest(pattern, limit);
    }
}
