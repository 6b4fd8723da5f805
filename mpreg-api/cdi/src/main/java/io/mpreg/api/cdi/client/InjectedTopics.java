package io.mpreg.api.cdi.client;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import java.lang.reflect.Type;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The topics of the current node. Subscriptions survive its replacement. */
public final class InjectedTopics implements TopicClient {

    private final NodeTracker node;
    private final Joining joining;

    InjectedTopics(NodeTracker node, Joining joining) {
        this.node = node;
        this.joining = joining;
    }

    private TopicClient topics() {
        return node.client().topics();
    }

    /* A publication without a guarantee must not wait for the cluster. */
    private TopicClient topics(Publication publication) {
        if (publication.guarantee() != Guarantee.FIRE_AND_FORGET) {
            node.prerequisites().meet();
        }
        return topics();
    }

    @Override
    public PublishReceipt publish(Publication publication) {
        return joining.joins(publication.transactions())
                ? joining.defer(operations -> operations.publish(publication)).receipt()
                : topics(publication).publish(publication);
    }

    @Override
    public CompletionStage<PublishReceipt> publishAsync(Publication publication) {
        return joining.joins(publication.transactions())
                ? joining.completed(() -> publish(publication))
                : topics(publication).publishAsync(publication);
    }

    @Override
    public void publishUnconfirmed(Publication publication) {
        if (joining.joins(publication.transactions())) {
            TopicClient.super.publishUnconfirmed(publication);
        } else {
            topics(publication).publishUnconfirmed(publication);
        }
    }

    @Override
    public <T> Subscription subscribe(
            SubscriptionSpec spec, Type type, MessageListener<T> listener) {
        return new SubscriptionHandle(node, node.register(tracked(spec, type, listener)));
    }

    private static <T> TrackedRegistration<Subscription> tracked(
            SubscriptionSpec spec, Type type, MessageListener<T> listener) {
        return new TrackedRegistration<>(
                "the subscription to " + String.join(", ", spec.patterns()),
                (client, id) ->
                        client.topics().subscribe(id.map(spec::id).orElse(spec), type, listener));
    }

    @Override
    public List<Message<Payload>> latest(String pattern, int limit) {
        return topics().latest(pattern, limit);
    }
}
