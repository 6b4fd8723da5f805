package io.mpreg.engine.federation.carrier;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationMessage;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.Burst;
import io.mpreg.engine.pubsub.spi.OrderedPublisher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Publications from other clusters, which are published here and then offered to this cluster's
 * rules.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class TopicArrivals {

    private final TopicCarrier carrier;
    private final ForeignIdentity<TopicClient> clients;
    private final Burst burst;

    public TopicArrivals(
            FederationHost host,
            TopicCarrier carrier,
            Function<ClientContext, TopicClient> topics,
            Burst burst) {
        this.carrier = carrier;
        this.clients = new ForeignIdentity<>(host, topics);
        this.burst = burst;
    }

    /**
     * Publishes a message of another cluster. With a guarantee, the nodes and queues deduplicate it
     * too.
     */
    public CompletionStage<?> arrive(Envelope envelope) {
        Publication publication = publication(envelope, ForeignIdentity.inbound(envelope));
        return carrier.onward(
                envelope,
                () ->
                        clients.of(envelope.source())
                                .publishAsync(publication)
                                .toCompletableFuture());
    }

    /**
     * Publishes unguaranteed messages of one source in a burst, and reports the outcome of each.
     */
    void arriveTogether(List<Envelope> run, BiConsumer<Envelope, CompletionStage<?>> outcomes) {
        TopicClient client = clients.of(run.get(0).source());
        if (client instanceof OrderedPublisher ordered && ordered.holdsBack()) {
            run.forEach(envelope -> outcomes.accept(envelope, arrive(envelope)));
            return;
        }
        List<Publication> publications = publications(run);
        List<CompletableFuture<?>> published = new ArrayList<>(run.size());
        burst.begin();
        try {
            publications.forEach(publication -> published.add(publishNow(client, publication)));
        } finally {
            // A link cannot pause for a node that lags; that node's buffer refuses in the end.
            var unused = burst.end();
        }
        for (int i = 0; i < run.size(); i++) {
            CompletableFuture<?> here = published.get(i);
            outcomes.accept(
                    run.get(i),
                    here.isCompletedExceptionally()
                            ? here
                            : carrier.onward(run.get(i), () -> here));
        }
    }

    private static CompletableFuture<?> publishNow(TopicClient client, Publication publication) {
        try {
            return CompletableFuture.completedFuture(client.publish(publication));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /* Equal headers become one object, which the frames for subscribers then leave out. */
    private static List<Publication> publications(List<Envelope> run) {
        List<Publication> all = new ArrayList<>(run.size());
        Envelope model = run.get(0);
        Headers headers = ForeignIdentity.inbound(model);
        for (Envelope envelope : run) {
            if (!envelope.message().headers().equals(model.message().headers())
                    || !envelope.path().equals(model.path())) {
                model = envelope;
                headers = ForeignIdentity.inbound(model);
            }
            all.add(publication(envelope, headers));
        }
        return all;
    }

    private static Publication publication(Envelope envelope, Headers headers) {
        FederationMessage message = envelope.message();
        return new Publication(
                message.name(),
                message.payload(),
                headers,
                Optional.of(message.id()),
                switch (message.guarantee()) {
                    case FIRE_AND_FORGET, BROADCAST -> message.guarantee();
                    default -> Guarantee.EXACTLY_ONCE;
                },
                message.priority(),
                envelope.life(),
                1);
    }
}
