package io.mpreg.engine.pubsub;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.persistent.NameCopies;
import io.mpreg.engine.pubsub.publish.GuaranteedPublisher;
import io.mpreg.engine.pubsub.publish.Publisher;
import io.mpreg.engine.queue.spi.client.PublicationProgress;
import java.util.Optional;
import java.util.Set;

/**
 * Publications as transactions use them. A transaction stores the copies for the bound queues and
 * persistent names itself, atomically with its other messages.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class DeferredPublications {
    private final Exchange exchange;
    private final Publisher publisher;
    private final GuaranteedPublisher guaranteed;
    private final Optional<NameCopies> names;

    DeferredPublications(
            Exchange exchange,
            Publisher publisher,
            GuaranteedPublisher guaranteed,
            Optional<NameCopies> names) {
        this.exchange = exchange;
        this.publisher = publisher;
        this.guaranteed = guaranteed;
        this.names = names;
    }

    /** See {@link GuaranteedPublisher#check}. */
    public Set<String> check(ClientContext context, Publication publication, boolean committed) {
        return guaranteed.check(context, publication, committed);
    }

    /** Makes the checks of a publication that do not depend on its receivers. */
    public void checkEarly(ClientContext context, Publication publication) {
        guaranteed.checkEarly(context, publication);
    }

    /** See {@link GuaranteedPublisher#isExported}. */
    public boolean isExported(ClientContext context, Publication publication) {
        return guaranteed.isExported(context, publication);
    }

    /** Returns the message that a queue gets for a publication that has its id. */
    public QueueMessage copy(String queue, Publication publication) {
        return PublicationProgress.isName(queue)
                ? names.orElseThrow()
                        .copy(queue, publisher.committed(publication), publication.timeToLive())
                : GuaranteedPublisher.copy(publication, publication.messageId().orElseThrow());
    }

    /** See {@link NameCopies#awaitEarlier}. */
    public void awaitEarlier(String queue) {
        names.orElseThrow().awaitEarlier(queue);
    }

    /** Publishes to the receivers that lack the message, and waits for those that store it. */
    public void publish(
            ClientContext context, Publication publication, PublicationProgress progress) {
        if (publication.guarantee() != Guarantee.FIRE_AND_FORGET) {
            guaranteed.publishRest(context, publication, progress);
        } else if (progress.hasNames()) {
            publisher.publishRest(context, publication, progress);
        } else {
            publisher.publish(context, publication);
        }
    }

    /** Creates the persistent name that later publications rely on, unless it exists. */
    public void declare(ClientContext context, SubscriptionSpec name) {
        exchange.declare(context, name);
    }
}
