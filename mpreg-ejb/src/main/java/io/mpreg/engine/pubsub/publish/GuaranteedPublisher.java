package io.mpreg.engine.pubsub.publish;

import io.mpreg.api.MpregException;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.StorageOutcomes;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedMessage;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Publications with a guarantee beyond the moment: they reach those who listen like all others, and
 * also every queue that is bound to the topic and every persistent durable name. They are confirmed
 * when all of these have them on stable storage.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class GuaranteedPublisher {

    private final ExchangeContext hub;
    private final Publisher publishing;

    public GuaranteedPublisher(ExchangeContext hub, Publisher publishing) {
        this.hub = hub;
        this.publishing = publishing;
    }

    /**
     * Publishes a message.
     *
     * @param queues the queues of the node for the publisher; empty if it has none
     * @param waits whether the calling thread will only wait for the outcome
     * @return completes on the thread that learned of the last one
     */
    public CompletableFuture<PublishReceipt> publish(
            ClientContext context, Optional<QueueClient> queues, Publication given, boolean waits) {
        UnifiedMessage message = publishing.message(context, given);
        Publication publication = given.payload(message.payload()).headers(message.headers());
        StorageOutcomes keeping = new StorageOutcomes();
        int matched;
        try {
            // Before its turn, since a store may have to make room.
            publishing.recipients(message).forEach(taker -> taker.save(message, keeping));
            matched = publishing.publish(context, message, waits, keeping);
        } finally {
            keeping.discard();
        }
        if (queues.isPresent()) {
            send(queues.get(), publication, message, waits, keeping);
        }
        PublishReceipt plain =
                new PublishReceipt(message.id(), message.headers().correlationId(), matched);
        return keeping.settled().thenApply(all -> keeping.receipt(publication, plain));
    }

    private void send(
            QueueClient queues,
            Publication publication,
            UnifiedMessage message,
            boolean waits,
            StorageOutcomes keeping) {
        List<String> names = List.copyOf(bound(message));
        if (names.isEmpty()) {
            return;
        }
        QueueMessage copy = copy(publication, message.id());
        for (int i = 0; i < names.size(); i++) {
            String queue = names.get(i);
            // Who waits does the writing for all of them.
            boolean last = waits && i == names.size() - 1;
            keeping.sending(
                    queue,
                    last
                            ? sent(() -> queues.send(queue, copy))
                            : queues.sendAsync(queue, copy).toCompletableFuture());
        }
    }

    private static CompletableFuture<SendReceipt> sent(Supplier<SendReceipt> sending) {
        try {
            return CompletableFuture.completedFuture(sending.get());
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** The queues whose bindings fit a topic. */
    private Set<String> bound(UnifiedMessage message) {
        Set<String> names = new LinkedHashSet<>();
        for (Target target : hub.router.route(message.withKind(MessageKind.QUEUE)).targets()) {
            Interest interest = target.interest();
            if (interest.kind() == InterestKind.QUEUE_BINDING && interest.reach().isLocal()) {
                names.add(interest.id());
            }
        }
        return names;
    }

    private static QueueMessage copy(Publication publication, Ulid id) {
        return new QueueMessage(
                publication.payload(),
                Optional.of(publication.topic()),
                publication.headers(),
                Optional.of(id),
                publication.guarantee(),
                Priority.NORMAL.ordinal() - publication.priority().ordinal(),
                Duration.ZERO,
                publication.timeToLive(),
                Optional.empty(),
                Optional.empty(),
                publication.requiredAcks());
    }
}
