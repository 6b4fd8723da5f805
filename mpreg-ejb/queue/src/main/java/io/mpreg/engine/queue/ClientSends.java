package io.mpreg.engine.queue;

import io.mpreg.api.Correlation;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.RoutedReceipt;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.spi.RefusedStage;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.queue.cluster.send.SendOptions;
import io.mpreg.engine.queue.host.ServedQueues;
import io.mpreg.engine.queue.host.TemporaryQueues;
import io.mpreg.engine.queue.live.Completions;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueEvents;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.live.SendTerms;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.client.OrderedSends;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.Mistakes;
import io.mpreg.wire.queue.NeverDue;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The sends of one client: their checks, and the choice between a queue of this cluster and a link
 * queue.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ClientSends {
    private final QueuePlacement placement;
    private final ServedQueues served;
    private final QueueContext shared;
    private final TopicSender topicSending;
    private final ClientContext context;
    private final Permissions permissions;
    private final SendOptions options;
    private final ExportedSends exported;
    final Completions completions;

    /**
     * Creates the sends of a client. They may create a missing queue only if {@code autoCreate} is
     * set.
     */
    ClientSends(
            QueuePlacement placement,
            TopicSender topicSending,
            ExportedSends exported,
            ClientContext context,
            boolean autoCreate) {
        this.placement = placement;
        this.served = placement.served();
        this.shared = served.shared();
        this.topicSending = topicSending;
        this.context = context;
        this.permissions = context.permissions();
        this.completions = new Completions(context.callbacks(), shared.batches);
        this.exported = exported;
        this.options =
                new SendOptions(
                        autoCreate && shared.settings.autoCreate(), context.permissions(), false);
    }

    SendReceipt send(String queue, QueueMessage given) {
        context.traffic().sent();
        try {
            return sendAndWait(queue, given);
        } catch (MpregException e) {
            throw context.traffic().refused(e);
        }
    }

    private SendReceipt sendAndWait(String queue, QueueMessage given) {
        QueueMessage message = withEffectiveTerms(given);
        authorize(context, queue);
        RefusedStage<SendReceipt> refused = refusal(queue, message);
        if (refused != null) {
            throw StoreWait.withCallerTrace(refused.refusal());
        }
        CompletableFuture<SendReceipt> outcome;
        try {
            checkTimes(queue, message, context.codec().edition());
            outcome = begin(queue, message, checked(message), options, true);
        } catch (MpregLimitException e) {
            throw StoreWait.withCallerTrace(e);
        }
        return placement.awaitSend(outcome);
    }

    CompletionStage<SendReceipt> sendAsync(String queue, QueueMessage given) {
        context.traffic().sent();
        QueueMessage message = withEffectiveTerms(given);
        try {
            authorize(context, queue);
            RefusedStage<SendReceipt> refused = refusal(queue, message);
            if (refused != null) {
                context.traffic().refused();
                return refused;
            }
            checkTimes(queue, message, context.codec().edition());
            return completions.forApplication(
                    context.traffic()
                            .watch(begin(queue, message, checked(message), options, false)));
        } catch (MpregException e) {
            return new RefusedStage<>(context.traffic().refused(e));
        }
    }

    void checkRoom(String queue, QueueMessage copy) {
        Payload encoded = (Payload) Objects.requireNonNull(copy.payload());
        checkRoom(queue, copy, encoded.size(), () -> checked(copy));
    }

    /* A temporary queue ends if it is full, and an arrival waits in a holding queue. */
    private void checkRoom(String queue, QueueMessage message, int size, Supplier<QueueSend> copy) {
        if (!TemporaryQueue.isTemporary(queue) && !isArrival(message)) {
            placement.checkRoom(queue, size, message.park(), copy);
        }
    }

    CompletableFuture<SendReceipt> sendCopy(
            String queue, QueueMessage copy, boolean admitted, boolean waits) {
        try {
            authorize(context, queue);
            CompletableFuture<SendReceipt> outcome =
                    begin(
                            queue,
                            copy,
                            checked(copy).asAdditional(),
                            ofCopy(queue, false, admitted),
                            waits);
            return waits
                    ? CompletableFuture.completedFuture(placement.awaitSend(outcome))
                    : completions.forApplication(outcome).toCompletableFuture();
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private SendOptions ofCopy(String queue, boolean park, boolean admitted) {
        boolean exact = shared.settings.owners().exactDepth() && !QueueKind.of(queue).isReserved();
        return SendOptions.ofCopy(park, admitted && !exact);
    }

    void refuseIfNeverDue(String queue, QueueMessage message) {
        authorize(context, queue);
        checkTimes(queue, withEffectiveTerms(message), Mistakes.STRICT);
    }

    /* The copy of a publication is not refused for one of its queues, whose owner warns instead. */
    void checkTimes(String queue, QueueMessage message, Edition edition) {
        if (NeverDue.isTimed(message)
                && message.topic().isEmpty()
                && context.caller().origin() != Caller.Origin.NODE) {
            NeverDue.check(
                    queue,
                    message,
                    placement.settings(queue).or(() -> settingsIfCreated(queue, message)),
                    Instant.ofEpochMilli(shared.millis()),
                    edition);
        }
    }

    private Optional<QueueSettings> settingsIfCreated(String queue, QueueMessage message) {
        return placement.knowsAll()
                        && !TemporaryQueue.isTemporary(queue)
                        && destination(queue, message).equals(queue)
                ? Optional.of(served.settings(served.implicit(queue), null))
                : Optional.empty();
    }

    private QueueSend checked(QueueMessage message) {
        DeliveryTerms terms = terms(message);
        return new QueueSend(
                id(message),
                content(message.topic(), message),
                terms,
                message.timeToLive().isPresent());
    }

    RoutedReceipt sendVia(String topic, QueueMessage message, SendStrategy strategy) {
        context.traffic().sent();
        topicSending.awaitBindings();
        try {
            CompletableFuture<RoutedReceipt> outcome = route(topic, message, strategy);
            if (!outcome.isDone()) {
                shared.store.drive();
            }
            return placement.awaitSend(outcome);
        } catch (MpregException e) {
            throw context.traffic().refused(e);
        }
    }

    CompletionStage<RoutedReceipt> sendViaAsync(
            String topic, QueueMessage message, SendStrategy strategy) {
        context.traffic().sent();
        try {
            return completions.forApplication(
                    context.traffic().watch(route(topic, message, strategy)));
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(context.traffic().refused(e));
        }
    }

    /** Checks that a caller may send to a queue. */
    static void authorize(ClientContext context, String queue) {
        if (TemporaryQueue.isTemporary(queue)) {
            context.permissions().authorizeTemporary(Action.SEND, queue);
            return;
        }
        context.gate().admitQueue(context.caller(), queue);
        context.permissions().authorize(Action.SEND, queue);
    }

    private @Nullable RefusedStage<SendReceipt> refusal(String name, QueueMessage message) {
        LiveQueue known = served.find(name);
        RefusedStage<SendReceipt> full =
                known == null || known.isLeaving()
                        ? null
                        : known.writer().refusal(message.guarantee());
        return full == null
                        || namesCluster(message)
                        || isArrival(message)
                        || isAdditional(name, message)
                ? null
                : full;
    }

    /*
     * Returns whether this send is the copy of a publication for a temporary queue. Only the node
     * sends such copies, and they must never fail their publisher.
     */
    private boolean isAdditional(String queue, QueueMessage message) {
        return context.caller().origin() == Caller.Origin.NODE
                && TemporaryQueue.isTemporary(queue)
                && message.topic().isPresent();
    }

    /*
     * A copy that does not fit ends its temporary queue, and is never offered again. So a message
     * from another cluster goes straight to that queue, and not through federation's holding queue,
     * which exists to retry refused messages.
     */
    private CompletableFuture<SendReceipt> sendAdditional(
            String queue, QueueMessage message, QueueSend copy) {
        DeliveryTerms terms = isArrival(message) ? arriving(queue, copy.terms()) : copy.terms();
        QueueSend send = new QueueSend(copy.id(), copy.content(), terms, copy.ownLife());
        return placement.send(
                queue,
                (isArrival(message) ? send.once() : send).asAdditional(),
                message.park() ? SendOptions.PARKED : SendOptions.PLAIN,
                false);
    }

    /*
     * Returns whether the message comes from another cluster. Every such message has the park
     * option (wait on this node while the queue's owner is unreachable). That cheap test comes
     * first, so that ordinary sends skip the call to federation.
     */
    private boolean isArrival(QueueMessage message) {
        return message.park() && exported.port().isArrival(context.caller(), message.headers());
    }

    private CompletableFuture<SendReceipt> deliver(String queue, QueueSend send, boolean creates) {
        return exported.port()
                .deliver(
                        new OrderedSends.Send(
                                queue,
                                send.id(),
                                send.content(),
                                arriving(queue, send.terms()),
                                send.ownLife(),
                                creates ? permissions : null,
                                false,
                                "",
                                0,
                                send.additional(),
                                false));
    }

    /*
     * Returns the terms of a message from another cluster. With EXACTLY_ONCE the queue stores the
     * id with the message, which covers a crash before the gateway has stored it. That guarantee
     * would also put a dedupe id into effect, so the id is left out. A queue that deduplicates by
     * such ids needs no change.
     */
    private DeliveryTerms arriving(String queue, DeliveryTerms terms) {
        return terms.guarantee() != Guarantee.AT_LEAST_ONCE
                        || (terms.dedupeId().isPresent() && mayDedupeById(queue))
                ? terms
                : terms.onceByMessageId();
    }

    private boolean mayDedupeById(String queue) {
        return placement
                .settings(queue)
                .map(known -> known.dedupe() == Dedupe.ID)
                .orElseGet(
                        () ->
                                !placement.knowsAll()
                                        || TemporaryQueue.isTemporary(queue)
                                        || served.settings(served.implicit(queue), null).dedupe()
                                                == Dedupe.ID);
    }

    private static boolean namesCluster(QueueMessage message) {
        return message.headers().get(UnifiedMessage.TARGET_CLUSTER).isPresent();
    }

    /*
     * Starts a send. The caller has already checked the permission, and has called refusal(), which
     * rejects an ordinary send early if its queue on this node is full.
     */
    private CompletableFuture<SendReceipt> begin(
            String name, QueueMessage message, QueueSend send, SendOptions how, boolean drive) {
        context.traffic().payloadIn(send.content().payload().weight());
        if (isAdditional(name, message)) {
            return sendAdditional(name, message, send);
        }
        return dependsOnAbsence(name, message)
                ? placement.whenKnown(
                        send.content().size(), () -> dispatch(name, message, send, how, false))
                : dispatch(name, message, send, how, drive);
    }

    /*
     * Returns whether the send would go to another cluster only because this node knows no such
     * queue in its own, while the node's copy of the queue registry may be outdated. The queue
     * might exist after all, so the send must wait until the node has caught up.
     */
    private boolean dependsOnAbsence(String name, QueueMessage message) {
        return !placement.knowsAll()
                && !namesCluster(message)
                && !destination(name, message).equals(name);
    }

    private CompletableFuture<SendReceipt> dispatch(
            String name, QueueMessage message, QueueSend send, SendOptions how, boolean drive) {
        String destination = destination(name, message);
        if (!destination.equals(name)) {
            return exported.send(
                    destination,
                    name,
                    Optional.empty(),
                    message.messageId(send.id()),
                    send.content());
        }
        if (isArrival(message)) {
            return deliver(name, send, how.creates());
        }
        return placement.send(
                name,
                send,
                message.park()
                        ? new SendOptions(how.creates(), permissions, true, how.admitted())
                        : how,
                drive);
    }

    /* Applies the send defaults for applications. The node's own messages stay unchanged. */
    private QueueMessage withEffectiveTerms(QueueMessage message) {
        if (context.caller().origin() == Caller.Origin.NODE) {
            return message;
        }
        return shared.settings.sends().applyTo(message);
    }

    /*
     * Returns the given queue or, if the message has to go to another cluster, the internal queue
     * that holds the outgoing messages for that cluster (its link queue).
     */
    private String destination(String queue, QueueMessage message) {
        return exported.destination(context.caller(), queue, message);
    }

    private CompletableFuture<RoutedReceipt> route(
            String topic, QueueMessage message, SendStrategy strategy) {
        permissions.authorize(Action.SEND, topic);
        DeliveryTerms terms = terms(withEffectiveTerms(message));
        MessageContent content = content(Optional.of(topic), message);
        context.traffic().payloadIn(content.payload().weight());
        Ulid id = id(message);
        ExportedSends.LocalPart here =
                alone -> routeHere(topic, message, strategy, terms, content, id, alone);
        Caller sender = context.caller();
        return placement.knowsAll()
                ? exported.route(sender, strategy, message, id, content, here)
                : placement.whenKnown(
                        content.size(),
                        () -> exported.route(sender, strategy, message, id, content, here));
    }

    private CompletableFuture<RoutedReceipt> routeHere(
            String topic,
            QueueMessage message,
            SendStrategy strategy,
            DeliveryTerms terms,
            MessageContent content,
            Ulid id,
            boolean alone) {
        boolean ownLife = message.timeToLive().isPresent();
        TopicName name = TopicName.of(topic);
        // The other cluster has sent this message because a binding's pattern matches; it does not
        // know the selectors. If they all decline it, report success, because that cluster would
        // count a refusal as a lost message.
        if (strategy == SendStrategy.FANOUT_ALL
                && isArrival(message)
                && topicSending.isDeclined(name, id, message.priority(), content.headers())) {
            return CompletableFuture.completedFuture(
                    new RoutedReceipt(
                            id,
                            QueueEvents.correlation(content, id).toString(),
                            List.of(),
                            List.of(),
                            strategy));
        }
        return topicSending.send(
                name,
                strategy,
                content,
                id,
                message.priority(),
                alone,
                (queue, guarantee) -> {
                    permissions.authorizeUnlessDenied(Action.SEND, queue);
                    DeliveryTerms bound =
                            guarantee.isEmpty() || message.guaranteeSet()
                                    ? terms
                                    : terms(message.guarantee(guarantee.get()));
                    QueueSend send = new QueueSend(id, content, bound, ownLife);
                    QueueSend copy =
                            strategy == SendStrategy.FANOUT_ALL ? send.asAdditional() : send;
                    return new TopicSender.RoutedCopy(
                            () -> checkRoom(queue, message, content.size(), () -> copy),
                            admitted -> sendRouted(queue, message, copy, admitted));
                });
    }

    private CompletableFuture<SendReceipt> sendRouted(
            String queue, QueueMessage message, QueueSend copy, boolean admitted) {
        if (TemporaryQueue.isTemporary(queue)) {
            return sendAdditional(queue, message, copy);
        }
        if (isArrival(message)) {
            return deliver(queue, copy, false);
        }
        return placement.send(queue, copy, ofCopy(queue, message.park(), admitted), false);
    }

    /**
     * Makes the checks of a send, creates the queue if the send would, and returns its name or that
     * of a link queue.
     */
    String checkSend(String queue, QueueMessage message) {
        checkMessage(queue, message);
        if (dependsOnAbsence(queue, message)) {
            topicSending.awaitBindings();
        }
        String destination = destination(queue, message);
        require(destination);
        return destination;
    }

    /** Makes the checks of a send that do not depend on its queue. */
    void checkMessage(String queue, QueueMessage message) {
        authorize(context, queue);
        SendTerms.of(message, shared);
        content(message.topic(), message);
    }

    /*
     * Throws unless the queue exists on some node. A missing queue is created if the settings allow
     * that, but a temporary queue never is.
     */
    private void require(String queue) {
        if (placement.exists(queue)) {
            return;
        }
        if (TemporaryQueue.isTemporary(queue)) {
            placement.awaitKnown(queue);
            if (!placement.exists(queue)) {
                throw TemporaryQueues.ended(queue);
            }
        } else if (shared.settings.autoCreate()) {
            placement.create(served.implicit(queue), permissions);
        } else if (placement.editor(queue).isEmpty()) {
            served.get(queue);
        }
    }

    /** Makes the checks of a send on the message's topic, and returns the chosen queues. */
    List<String> checkSendVia(QueueMessage message, SendStrategy strategy) {
        String topic = message.topic().orElseThrow();
        MessageContent content = checkRouted(message);
        topicSending.awaitBindings();
        Ulid id = id(message);
        Supplier<List<String>> here =
                () ->
                        topicSending.choose(
                                TopicName.of(topic),
                                strategy,
                                content,
                                id,
                                message.priority(),
                                permissions);
        return exported.choose(context.caller(), strategy, message.priority(), id, content, here);
    }

    /** Makes the checks of a send by topic that do not depend on the bindings. */
    MessageContent checkRouted(QueueMessage message) {
        permissions.authorize(Action.SEND, message.topic().orElseThrow());
        SendTerms.of(message, shared);
        return content(message.topic(), message);
    }

    /*
     * Only the node itself may send a MessageSeries: messages with rising ids, which a queue
     * deduplicates by remembering just the highest id. A client could otherwise raise that id, and
     * the node's later messages of the series would be dropped as duplicates.
     */
    private DeliveryTerms terms(QueueMessage message) {
        DeliveryTerms terms = SendTerms.of(message, shared);
        return context.caller().origin() == Caller.Origin.NODE ? terms.inSeries() : terms;
    }

    private Ulid id(QueueMessage message) {
        return message.messageId().orElseGet(shared.ulids::next);
    }

    private MessageContent content(Optional<String> topic, QueueMessage message) {
        if (topic.isPresent()) {
            context.gate().admitPublish(context.caller(), TopicName.of(topic.get()));
            // Consumers trust the topic as the message's origin. So a caller who is denied a topic
            // must not put it on a message that it sends directly to a queue.
            permissions.authorizeUnlessDenied(Action.SEND, topic.get());
        }
        Headers headers =
                PrincipalHeader.ofLocal(context.caller(), Correlation.onto(message.headers()));
        context.gate().admitHeaders(context.caller(), headers);
        return new MessageContent(topic, headers, context.encode(message.payload()));
    }
}
