package io.mpreg.engine.pubsub.persistent;

import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.spi.Moment;
import io.mpreg.engine.pubsub.spi.TopicCollector;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import java.util.Comparator;

/**
 * The persistent names in which the node itself collects the events that stored requests wait for.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 *
 * @param alone true outside a cluster
 */
record InternalNames(
        ExchangeContext shared, SubscriptionQueues queues, NameDirectory directory, boolean alone)
        implements TopicCollector.Source {

    private static final String OF_NODE = QueueSubscription.OF_CLUSTER + '-';

    @Override
    public Moment now() {
        return directory.internal.now();
    }

    @Override
    public TopicCollector own(TopicCollector.Listener listener) {
        PersistentName name =
                new PersistentName(QueueSubscription.NODE, OF_NODE + shared.node.node());
        if (alone && directory.of(name).isEmpty()) {
            // The id of a lone node is the name of its host, which may be new at each start.
            name =
                    directory.all().stream()
                            .map(receiver -> receiver.name)
                            .filter(
                                    other ->
                                            other.owner().equals(QueueSubscription.NODE)
                                                    && other.name().startsWith(OF_NODE))
                            .min(Comparator.comparing(PersistentName::name))
                            .orElse(name);
        }
        return new InternalName(shared, queues, directory, name, 1, listener);
    }

    @Override
    public TopicCollector replicated(int replicas, TopicCollector.Listener listener) {
        return new InternalName(
                shared,
                queues,
                directory,
                new PersistentName(QueueSubscription.NODE, QueueSubscription.OF_CLUSTER),
                replicas,
                listener);
    }

    @Override
    public boolean forget(String node) {
        String queue = new PersistentName(QueueSubscription.NODE, OF_NODE + node).queue();
        boolean exists = queues.find(queue).isPresent();
        if (exists) {
            queues.delete(queue);
        }
        return exists;
    }
}
