package io.mpreg.engine.pubsub;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.publish.GuaranteedPublisher;
import io.mpreg.engine.pubsub.publish.Publisher;
import java.util.Optional;
import java.util.Set;

/**
 * Publications as transactions use them. A transaction stores the copies for the bound queues
 * itself, atomically with its other messages.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class DeferredPublications {
    private final Exchange exchange;
    private final Publisher publisher;
    private final GuaranteedPublisher guaranteed;

    DeferredPublications(Exchange exchange, Publisher publisher, GuaranteedPublisher guaranteed) {
        this.exchange = exchange;
        this.publisher = publisher;
        this.guaranteed = guaranteed;
    }

    /** Checks a publication, and returns the names of the bound queues that get a copy. */
    public Set<String> check(ClientContext context, Publication publication) {
        return guaranteed.check(context, publication);
    }

    /** Makes the checks of a publication that do not depend on its receivers. */
    public void checkEarly(ClientContext context, Publication publication) {
        guaranteed.checkEarly(context, publication);
    }

    /** Returns the message that a bound queue gets for a publication that has its id. */
    public static QueueMessage copy(Publication publication) {
        return GuaranteedPublisher.copy(publication, publication.messageId().orElseThrow());
    }

    /**
     * Publishes to all receivers except the bound queues, and waits for those that store the
     * message.
     */
    public void publish(ClientContext context, Publication publication) {
        if (publication.guarantee() == Guarantee.FIRE_AND_FORGET) {
            publisher.publish(context, publication);
            return;
        }
        publisher.result(
                guaranteed.publish(context, Optional.empty(), publication, guaranteed.order()));
    }

    /** Creates the persistent name that later publications rely on, unless it exists. */
    public void declare(ClientContext context, SubscriptionSpec name) {
        exchange.declare(context, name);
    }
}
