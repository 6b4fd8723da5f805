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
 * Publishes messages with a guarantee of AT_LEAST_ONCE or above. They reach the subscribers, every
 * queue that is bound to the topic and every persistent durable name. They are confirmed when those
 * queues and names have them on stable storage.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class GuaranteedPublisher {

    private final ExchangeContext shared;
    private final Publisher publisher;

    public GuaranteedPublisher(ExchangeContext shared, Publisher publisher) {
        this.shared = shared;
        this.publisher = publisher;
    }

    /**
     * Publishes a message.
     *
     * @param queues the publisher's queue client; empty if the node has no queues
     * @param waits whether the calling thread will block for the outcome
     * @return a future that completes on the thread of the last outcome
     */
    public CompletableFuture<PublishReceipt> publish(
            ClientContext context, Optional<QueueClient> queues, Publication given, boolean waits) {
        UnifiedMessage message = publisher.message(context, given);
        Publication publication = given.payload(message.payload()).headers(message.headers());
        StorageOutcomes outcomes = new StorageOutcomes();
        int matched;
        try {
            // Write outside the sequencer lock, because the store may wait for room.
            publisher.recipients(message).forEach(recipient -> recipient.save(message, outcomes));
            matched = publisher.publish(context, message, waits, outcomes);
        } finally {
            outcomes.discard();
        }
        if (queues.isPresent()) {
            send(queues.get(), publication, message, waits, outcomes);
        }
        PublishReceipt plain =
                new PublishReceipt(message.id(), message.headers().correlationId(), matched);
        return outcomes.settled().thenApply(all -> outcomes.receipt(publication, plain));
    }

    private void send(
            QueueClient queues,
            Publication publication,
            UnifiedMessage message,
            boolean waits,
            StorageOutcomes outcomes) {
        List<String> names = List.copyOf(bound(message));
        if (names.isEmpty()) {
            return;
        }
        QueueMessage copy = copy(publication, message.id());
        for (int i = 0; i < names.size(); i++) {
            String queue = names.get(i);
            // A blocking publisher writes the journal for all queues with its last send.
            boolean last = waits && i == names.size() - 1;
            outcomes.sending(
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

    /** Returns the names of the queues whose bindings match. */
    private Set<String> bound(UnifiedMessage message) {
        Set<String> names = new LinkedHashSet<>();
        for (Target target : shared.router.route(message.withKind(MessageKind.QUEUE)).targets()) {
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
