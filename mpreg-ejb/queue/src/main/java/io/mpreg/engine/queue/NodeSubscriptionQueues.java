package io.mpreg.engine.queue;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.cluster.consume.ConsumerRequest;
import io.mpreg.engine.queue.cluster.send.SendOptions;
import io.mpreg.engine.queue.host.QueueEditor;
import io.mpreg.engine.queue.live.Completions;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.ConsumerSharing;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.SendOrigin;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.SubscriptionGauges;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.NameStanding;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.OrderedSends;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.queue.state.ConsumerState.Seat;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.form.Nothing;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The subscription queues of this node and its cluster. It acts as the node, and leaves the checks
 * of subscribers to pub/sub.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class NodeSubscriptionQueues implements SubscriptionQueues {

    private static final int PAGE = 256;

    private final QueuePlacement placement;
    private final ExportedSends exported;
    private final QueueContext shared;
    private final ClientContext context;
    private final NodeQueueClient client;
    private final Supplier<NameStanding> standing;

    NodeSubscriptionQueues(
            QueuePlacement placement,
            ExportedSends exported,
            ClientContext node,
            NodeQueueClient client,
            Supplier<NameStanding> standing) {
        this.placement = placement;
        this.exported = exported;
        this.shared = placement.served().shared();
        this.context = node;
        this.client = client;
        this.standing = standing;
    }

    @Override
    public NameStanding standing() {
        return standing.get();
    }

    @Override
    public void watch(Watcher watcher) {
        Consumer<String> changed =
                queue -> {
                    if (QueueKind.of(queue).isSubscription()) {
                        watcher.changed(queue);
                    }
                };
        shared.watchDrops(watcher::dropped);
        placement.watch(changed);
        placement.names().sorted().forEach(changed);
    }

    @Override
    public Optional<QueueSubscription> find(String queue) {
        return placement.subscription(queue);
    }

    @Override
    public void awaitDefinition(String queue) {
        placement.awaitKnown(queue);
    }

    @Override
    public boolean create(String queue, QueueSubscription subscription, int replicas) {
        return placement.create(queue, subscription, replicas);
    }

    @Override
    public void change(String queue, UnaryOperator<QueueSubscription> change) {
        if (find(queue).filter(known -> change.apply(known).equals(known)).isEmpty()) {
            placement
                    .editor(queue)
                    .orElseThrow(() -> MpregRequestException.notFound("queue", queue))
                    .resubscribe(change);
        }
    }

    @Override
    public void delete(String queue) {
        placement.editor(queue).ifPresent(QueueEditor::delete);
    }

    @Override
    public void restore(String name, QueueSubscription subscription, Iterator<Entry> messages) {
        LiveQueue queue = placement.restore(name, subscription);
        // The messages are migrated from the pub/sub journal of an earlier release. An interrupted
        // migration starts over, so write only those that the queue lacks, or they would be stored
        // twice. Ignore expired messages in both the source and the queue: the queue may lack one
        // only because it has dropped it.
        long now = shared.millis();
        Map<Ulid, Integer> stored = queue.call(state -> state.subscription().waitingIds(now));
        List<CompletableFuture<SendReceipt>> writes = new ArrayList<>();
        while (messages.hasNext()) {
            Entry next = messages.next();
            if (next.terms().expiresAt() > now && stored.merge(next.id(), -1, Integer::sum) < 0) {
                // The old journal may hold two distinct messages with one id, if the second was
                // published after the deduplication window had closed. An ordinary send would drop
                // the second as a duplicate, so use resend(), which does not.
                StoredMessage message = send(next).stamped(queue, SendOrigin.HERE);
                writes.add(queue.writer().resend(message, () -> {}));
            }
            if (writes.size() == PAGE || !messages.hasNext()) {
                shared.store.drive();
                StoreWait.await(Futures.allOf(writes));
                writes.clear();
            }
        }
    }

    @Override
    public CompletableFuture<SendReceipt> send(String queue, Entry message, WhenFull whenFull) {
        try {
            if (whenFull == WhenFull.HOLD) {
                return exported.port()
                        .deliver(
                                new OrderedSends.Send(
                                        queue,
                                        message.id(),
                                        message.content(),
                                        message.terms(),
                                        true,
                                        null,
                                        false));
            }
            return placement.send(
                    queue,
                    send(message),
                    SendOptions.ofCopy(false, whenFull == WhenFull.EXCEED),
                    false);
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void checkRoom(String queue, int size, Supplier<Entry> message) {
        placement.checkRoom(queue, size, false, () -> send(message.get()));
    }

    private static QueueSend send(Entry message) {
        return new QueueSend(message.id(), message.content(), message.terms(), true);
    }

    @Override
    public void await(CompletableFuture<?> sent) {
        if (!sent.isDone()) {
            shared.store.drive();
        }
        placement.await(sent);
    }

    @Override
    public NodeConsumer attach(
            String queue,
            String id,
            ConsumerSharing sharing,
            Retries retries,
            DeliverySink<NodeDelivery> sink) {
        LocalConsumer.Client seated =
                new LocalConsumer.Client(
                                context, new Completions(context.callbacks(), shared.batches))
                        .at(new Seat("", 0, 0, sharing, retries == Retries.LONG_UNTIL_FULL))
                        .retrying(retries != Retries.ORDINARY);
        // A subscriber that does not share its subscription must not start before the queue's owner
        // has admitted it, so it attaches as exclusive. Every consumer first waits a limited time
        // for an owner, unless the owner is known to be away. If none has admitted it by then, an
        // exclusive consumer fails to attach, whereas any other starts and keeps looking.
        ConsumerSpec spec = ConsumerSpec.of(queue).exclusive(sharing != ConsumerSharing.SHARED);
        return placement
                .newConsumerScope()
                .attach(new ConsumerRequest(spec, id, seated, Payload.class, sink));
    }

    @Override
    public long depth(String queue) {
        return client.info(queue)
                .orElseThrow(() -> MpregRequestException.notFound("queue", queue))
                .stats()
                .depth();
    }

    @Override
    public boolean isUnused(String queue, int consumers) {
        OwnerCalls owner =
                new OwnerCalls(
                        placement,
                        context.permissions(),
                        new QueueAdministration(placement, context));
        return owner.run(OwnerOperation.INFO, queue, Nothing.VALUE).pastConsumers().stream()
                .anyMatch(past -> past <= consumers);
    }

    @Override
    public void browse(String queue, Consumer<WaitingMessage> sink) {
        Optional<String> after = Optional.empty();
        do {
            after =
                    client.browse(
                            new QueuePage(queue, PAGE, after),
                            message -> {
                                sink.accept(message);
                                return true;
                            });
        } while (after.isPresent());
    }

    @Override
    public boolean isServed(String queue) {
        return placement.servedHere(queue) != null;
    }

    @Override
    public boolean hasPartToMerge(String queue) {
        LiveQueue own = placement.served().own().find(queue);
        return own != null && !own.equals(placement.servedHere(queue));
    }

    @Override
    public Optional<SubscriptionGauges> gauges(String queue) {
        return Optional.ofNullable(placement.servedHere(queue))
                .map(live -> live.call(state -> state.subscription().gauges()));
    }

    @Override
    public boolean isCurrent() {
        return placement.knowsAll();
    }

    @Override
    public boolean areAllPresent() {
        return placement.areAllPresent();
    }

    @Override
    public boolean isPresent(String node) {
        return placement.isPresent(node);
    }

    @Override
    public boolean isProvisional(String queue) {
        return placement.isProvisional(queue);
    }
}
