package io.mpreg.engine.pubsub.publish;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.engine.cluster.spi.DefinitionGate;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.StorageOutcomes;
import io.mpreg.engine.pubsub.deliver.StorageReport;
import io.mpreg.engine.pubsub.persistent.NameCopies;
import io.mpreg.engine.pubsub.spi.PublicationExport;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.PublicationProgress;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues.WhenFull;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.MessageSeries;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Publishes messages with a guarantee of AT_LEAST_ONCE or above. They reach the subscribers, every
 * queue that is bound to the topic and every persistent durable name. They are confirmed when those
 * queues and names have them on stable storage. All of them are checked for room first, so that a
 * refusal by a full one has no effect.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class GuaranteedPublisher {

    private final ExchangeContext shared;
    private final Publisher publisher;
    private final Optional<NameCopies> names;
    private volatile @Nullable DefinitionGate cluster;

    public GuaranteedPublisher(
            ExchangeContext shared, Publisher publisher, Optional<NameCopies> names) {
        this.shared = shared;
        this.publisher = publisher;
        this.names = names;
    }

    /**
     * Makes publications wait at a gate until this node knows all their receivers in its cluster.
     */
    public void awaitReceiversAt(DefinitionGate gate) {
        cluster = gate;
    }

    /** Creates the order of one client's publications. */
    public WaitingPublications order() {
        return new WaitingPublications(shared, publisher);
    }

    /**
     * Publishes a message without blocking; the result completes on the thread of the last outcome.
     */
    public CompletableFuture<PublishReceipt> publishAsync(
            ClientContext context,
            Optional<NodeQueueClient> queues,
            Publication given,
            WaitingPublications order) {
        UnifiedMessage message = publisher.message(context, given);
        DefinitionGate gate = cluster;
        return gate == null || (!order.holds() && gate.isOpen())
                ? route(context, queues, given, message, false)
                : order.hold(
                        passage(gate, message),
                        () -> route(context, queues, given, message, false));
    }

    /**
     * Publishes a message for a caller that will block for the outcome.
     *
     * @param queues the publisher's queue client; empty if the node has no queues
     * @return a future that completes on the thread of the last outcome
     */
    public CompletableFuture<PublishReceipt> publish(
            ClientContext context,
            Optional<NodeQueueClient> queues,
            Publication given,
            WaitingPublications order) {
        UnifiedMessage message = publisher.message(context, given);
        awaitReceivers(message, order);
        return route(context, queues, given, message, true);
    }

    private void awaitReceivers(UnifiedMessage message, WaitingPublications order) {
        DefinitionGate gate = cluster;
        if (gate != null && (order.delays() || !gate.isOpen())) {
            publisher.result(
                    order.hold(
                            passage(gate, message), () -> CompletableFuture.completedFuture(true)));
        }
    }

    private static WaitingPublications.Wait passage(DefinitionGate gate, UnifiedMessage message) {
        int size = message.payload().size();
        return (gone, turn) ->
                gate.pass(
                        size,
                        () -> {
                            gate.count(size, gone);
                            turn.run();
                            return CompletableFuture.completedFuture(true);
                        });
    }

    private CompletableFuture<PublishReceipt> route(
            ClientContext context,
            Optional<NodeQueueClient> queues,
            Publication given,
            UnifiedMessage message,
            boolean waits) {
        Publication publication = given.payload(message.payload()).headers(message.headers());
        StorageOutcomes outcomes = new StorageOutcomes();
        Permissions permissions = context.permissions();
        if (permissions.hasDenials(Action.SEND)) {
            outcomes.exclude(queue -> permissions.isDenied(Action.SEND, queue));
            recordDenials(message, permissions);
        }
        PublicationExport.Shipment shipment =
                publisher.shipment(context.caller(), message, given.requiredAcks()).orElse(null);
        if (shipment != null && message.targetCluster().isPresent()) {
            outcomes.exclude(queue -> true);
        }
        List<String> bound = queues.isEmpty() ? List.of() : bound(message, outcomes::excludes);
        boolean arrival = publisher.isArrival(context.caller());
        QueueMessage copy = bound.isEmpty() ? null : copy(publication, message, arrival);
        if (arrival) {
            outcomes.whenFull(WhenFull.HOLD);
        } else if (given.messageId().isPresent() && publisher.isDuplicate(message)) {
            // A full queue may have it already, which only its owner knows. No receiver gets it
            // twice, so each queue can decide for itself.
            outcomes.whenFull(WhenFull.REFUSE);
            checkLinks(publication, message, shipment, outcomes);
        } else {
            if (copy != null) {
                bound.forEach(queue -> checkRoom(queues.get(), queue, copy, outcomes));
            }
            checkRoom(publication, message, shipment, outcomes);
        }
        publisher.admit(message);
        int matched = publisher.publish(context, message, waits, outcomes);
        CompletableFuture<?> quorum =
                shipment == null ? null : shipment.store(link -> true, outcomes::sending);
        matched += shipment == null ? 0 : shipment.clusters();
        for (int i = 0; copy != null && i < bound.size(); i++) {
            // A blocking publisher writes the journal for all queues with its last send.
            boolean last = waits && i == bound.size() - 1;
            outcomes.sending(
                    bound.get(i),
                    queues.get()
                            .sendCopy(
                                    bound.get(i),
                                    copy,
                                    outcomes.whenFull() == WhenFull.EXCEED,
                                    last));
        }
        CompletableFuture<Void> settled = outcomes.settled();
        PublishReceipt plain =
                new PublishReceipt(message.id(), message.headers().correlationId(), matched);
        CompletableFuture<PublishReceipt> stored =
                settled.thenApply(all -> outcomes.receipt(publication, plain));
        return quorum == null
                ? stored
                : stored.thenCompose(receipt -> quorum.thenApply(reached -> receipt));
    }

    private static void checkRoom(
            NodeQueueClient queues, String queue, QueueMessage copy, StorageOutcomes refusals) {
        try {
            queues.checkRoom(queue, copy);
        } catch (MpregException e) {
            refusals.sending(queue, CompletableFuture.failedFuture(e));
        }
    }

    /** Checks the names and link queues, and throws their refusals with those recorded before. */
    private void checkRoom(
            Publication publication,
            UnifiedMessage message,
            PublicationExport.@Nullable Shipment shipment,
            StorageOutcomes refusals) {
        names.ifPresent(all -> all.checkRoom(message, refusals));
        checkLinks(publication, message, shipment, refusals);
    }

    private static void checkLinks(
            Publication publication,
            UnifiedMessage message,
            PublicationExport.@Nullable Shipment shipment,
            StorageOutcomes refusals) {
        if (shipment != null) {
            shipment.checkRoom(refusals::sending);
        }
        refusals.throwRefusal(publication, message.id());
    }

    /**
     * Runs the second phase of a committed publication, and waits for the receivers that store it,
     * but for no quorum. No limit of a queue refuses it. After a failure, another call reaches only
     * the receivers that lack it.
     */
    public void publishRest(
            ClientContext context, Publication publication, PublicationProgress progress) {
        UnifiedMessage message = publisher.message(context, publication);
        awaitReceivers(message, order());
        StorageOutcomes outcomes = new StorageOutcomes();
        outcomes.resume(message, progress);
        try {
            startRest(context, publication, message, progress, outcomes);
        } finally {
            // The caller may store the progress, so it must have each copy that was started.
            CompletableFuture<Void> settled = outcomes.settled();
            names.ifPresentOrElse(all -> all.await(settled), () -> publisher.result(settled));
        }
        // A listener that stores messages itself has no queue, so only another dispatch reaches it.
        progress.published(!outcomes.hasFailedListener());
        outcomes.throwRefusal(publication, message.id());
    }

    private void startRest(
            ClientContext context,
            Publication publication,
            UnifiedMessage message,
            PublicationProgress progress,
            StorageOutcomes outcomes) {
        Optional<PublicationExport.Shipment> shipment =
                publisher.shipment(context.caller(), message, publication.requiredAcks());
        if (progress.isPublished()) {
            names.ifPresent(all -> publisher.repeatTo(all.receivers(message), message, outcomes));
        } else {
            if (context.permissions().hasDenials(Action.SEND)) {
                recordDenials(message, context.permissions());
            }
            publisher.admit(message);
            publisher.publish(context, message, true, outcomes);
        }
        if (shipment.isPresent()) {
            var unused =
                    shipment.get()
                            .store(
                                    progress::lacks,
                                    (link, sent) ->
                                            outcomes.sending(link, outcomes.track(link, sent)));
        }
        progress.published(true);
    }

    /**
     * Delivers a message of another node, and reports the outcomes of the listeners that store it.
     *
     * @param dispatch hands the message to the subscribers, under the sequencer lock
     */
    public CompletableFuture<StorageReport> receive(UnifiedMessage message, IntSupplier dispatch) {

        StorageOutcomes outcomes = new StorageOutcomes();
        publisher.admit(message);
        shared.sequencer.exclusively(
                () -> {
                    shared.prefilter.before(message);
                    publisher.once(message, outcomes, dispatch, () -> {});
                });

        return outcomes.settled().thenApply(all -> outcomes.report());
    }

    private static QueueMessage copy(
            Publication publication, UnifiedMessage message, boolean arrival) {
        QueueMessage plain = copy(publication, message.id());
        if (MessageSeries.includes(message.guarantee(), message.id(), message.headers())) {
            plain = plain.dedupeId(MessageSeries.Rule.NEXT.dedupeId(message.id()));
        }
        return arrival ? plain.park(true) : plain;
    }

    /* A denied queue does not fail the publication: whoever binds one could then stop a topic. */
    private void recordDenials(UnifiedMessage message, Permissions sender) {
        shared.router.route(message.withKind(MessageKind.QUEUE)).targets().stream()
                .filter(target -> target.interest().selects(message))
                .map(target -> target.interest().id())
                .distinct()
                .filter(queue -> sender.isDenied(Action.SEND, queue))
                .forEach(queue -> recordDenial(sender, message, queue));
    }

    static void recordDenial(Permissions sender, UnifiedMessage message, String queue) {
        String reason =
                "a rule forbids send, so the publication on '"
                        + message.topic()
                        + "' was kept from the bound queue '"
                        + queue
                        + "'";
        sender.recordWithheld(sender.caller().principal(), Action.SEND, queue, reason);
    }

    /** Returns the names of the queues whose bindings match. */
    private List<String> bound(UnifiedMessage message, Predicate<String> denied) {
        List<Target> targets = shared.router.route(message.withKind(MessageKind.QUEUE)).targets();
        if (targets.isEmpty()) {
            return List.of();
        }
        Set<String> queues = new LinkedHashSet<>();
        for (Target target : targets) {
            Interest interest = target.interest();
            if (interest.kind() == InterestKind.QUEUE_BINDING
                    && !denied.test(interest.id())
                    && interest.selects(message)) {
                queues.add(interest.id());
            }
        }
        return List.copyOf(queues);
    }

    /**
     * Checks a publication of any guarantee, and returns the names of the queues that would get a
     * copy.
     *
     * @param committed false to refuse it if a name or a link queue is full
     */
    public Set<String> check(ClientContext context, Publication publication, boolean committed) {
        UnifiedMessage message = publisher.message(context, publication);
        Set<String> queues = new LinkedHashSet<>();
        if (publication.guarantee() != Guarantee.FIRE_AND_FORGET) {
            awaitReceivers(message, order());
            PublicationExport.Shipment shipment =
                    publisher
                            .shipment(context.caller(), message, publication.requiredAcks())
                            .orElse(null);
            if (!committed) {
                checkRoom(publication, message, shipment, new StorageOutcomes());
            }
            if (shipment == null || message.targetCluster().isEmpty()) {
                queues.addAll(
                        bound(
                                message,
                                queue -> context.permissions().isDenied(Action.SEND, queue)));
            }
        }
        names.ifPresent(all -> queues.addAll(all.forCommit(message)));
        return queues;
    }

    /** Makes the checks of a publication that do not depend on its receivers. */
    public void checkEarly(ClientContext context, Publication publication) {
        publisher.message(context, publication);
    }

    /** Returns whether a publication has a guarantee and goes to another cluster. */
    public boolean isExported(ClientContext context, Publication publication) {
        return publication.guarantee() != Guarantee.FIRE_AND_FORGET
                && publisher
                        .shipment(
                                context.caller(),
                                publisher.message(context, publication),
                                publication.requiredAcks())
                        .isPresent();
    }

    /** Returns the message that a bound queue gets. */
    public static QueueMessage copy(Publication publication, Ulid id) {
        CopyOptions options = publication.copies();
        return new QueueMessage(
                        publication.payload(),
                        Optional.of(publication.topic()),
                        publication.headers().without(CopyOptions.HEADER),
                        Optional.of(id),
                        publication.guarantee(),
                        options.priorityFor(publication.priority()),
                        Duration.ZERO,
                        publication.timeToLive(),
                        Optional.empty(),
                        options.orderingKey(),
                        publication.requiredAcks(),
                        options.deliverAt())
                .guarantee(publication.guarantee());
    }
}
