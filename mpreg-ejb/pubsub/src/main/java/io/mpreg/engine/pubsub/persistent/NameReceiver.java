package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.deliver.OtherNodes;
import io.mpreg.engine.pubsub.deliver.StorageOutcomes;
import io.mpreg.engine.pubsub.deliver.StorageReport;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.event.DropChunk;
import io.mpreg.engine.pubsub.event.PendingDrops;
import io.mpreg.engine.pubsub.event.SubscriptionOwner;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.queue.spi.DroppedMessage;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.MessageFilter;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A persistent name's queue in the router of this node. It sends the node's own publications and
 * events there, and reports those that are lost.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class NameReceiver implements RouteReceiver {

    /** The words by which an explanation marks a persistent name. */
    public static final String REMARK = "kept on disk for durable name";

    private static final Logger LOG = System.getLogger(NameReceiver.class.getName());
    private static final Duration BLOCKED_PAUSE = Duration.ofMillis(2);
    private static final Payload NOTHING = new Payload("", new byte[0]);

    final PersistentName name;
    final NameLine line;

    private final ExchangeContext shared;
    private final SubscriptionQueues queues;
    private final NameDirectory directory;
    private final String queue;
    private final boolean internal;

    /** The group of the providers, if the queue is that of a function. */
    private final @Nullable String functionGroup;

    private final PendingDrops drops;
    private volatile QueueSubscription definition;
    private volatile SubscriptionTerms terms;

    NameReceiver(
            ExchangeContext shared,
            SubscriptionQueues queues,
            NameDirectory directory,
            String queue,
            QueueSubscription definition) {
        this.shared = shared;
        this.queues = queues;
        this.directory = directory;
        this.queue = queue;
        this.internal = QueueKind.of(queue) == QueueKind.AWAITED_EVENTS;
        this.name = PersistentName.of(definition);
        this.functionGroup =
                definition.ofFunction() ? Permissions.functionGroup(name.name()) : null;
        this.line = new NameLine(shared, queues, queue, definition.ofFunction());
        this.drops = new PendingDrops(shared.events, new DropSource(), line);
        this.definition = definition;
        this.terms = terms(definition);
    }

    private static SubscriptionTerms terms(QueueSubscription of) {
        return new SubscriptionTerms(
                new PatternSet(of.patterns().stream().map(TopicPattern::of).toList()),
                MessageFilter.of(of.filter(), of.selector()),
                Optional.empty(),
                of.onSlow(),
                of.keyHeader().orElse(null),
                SubscriptionTerms.UNLIMITED);
    }

    void define(QueueSubscription changed) {
        definition = changed;
        SubscriptionTerms before = terms;
        terms = terms(changed);
        terms.succeed(before, shared.router);
    }

    @Override
    public MessageFilter filter() {
        return terms.filter();
    }

    QueueSubscription definition() {
        return definition;
    }

    SubscriptionTerms terms() {
        return terms;
    }

    /* As a subscription, a name of the node would displace those of other clusters under prefer-local. */
    @Override
    public InterestKind kind() {
        return internal ? InterestKind.HANDLER : InterestKind.SUBSCRIPTION;
    }

    @Override
    public MpregSystem system() {
        return MpregSystem.PUBSUB;
    }

    String queue() {
        return queue;
    }

    /** Returns the id of the subscription on this node, or else the name. */
    @Override
    public String id() {
        return functionGroup != null
                ? functionGroup
                : directory.listener(queue).map(ListenerAdapter::id).orElse(name.name());
    }

    @Override
    public boolean isOnEveryNode() {
        return true;
    }

    @Override
    public Optional<String> remark() {
        if (functionGroup != null) {
            return Optional.of("kept in queue '" + queue + "' until it has a provider");
        }
        String filter = terms.filter().remark().map(text -> text + ", ").orElse("");
        return Optional.of(filter + REMARK + " '" + name.name() + "'");
    }

    /**
     * Leaves out the providers of each function whose queue takes a message, because they get it
     * from there.
     */
    public static List<Target> withoutProviders(List<Target> targets, UnifiedMessage message) {
        if (message.guarantee() == Guarantee.FIRE_AND_FORGET) {
            return targets;
        }
        List<Target> left = targets;
        for (Target target : targets) {
            if (target.interest() instanceof NameReceiver name && name.functionGroup != null) {
                left =
                        left.stream()
                                .filter(
                                        other ->
                                                other.interest().isOnEveryNode()
                                                        || other.interest() instanceof Subscriber
                                                        || !other.interest()
                                                                .id()
                                                                .equals(name.functionGroup))
                                .toList();
            }
        }
        return left;
    }

    /** Returns whether the receipt of a message counts this name. */
    public boolean counts(UnifiedMessage message) {
        return !internal && wants(message);
    }

    boolean wants(UnifiedMessage message) {
        return terms.wants(message)
                && (functionGroup == null || message.guarantee() != Guarantee.FIRE_AND_FORGET)
                && (OtherNodes.travels(message.topic()) || queues.isServed(queue));
    }

    /** Throws if this node knows that the queue would refuse a message. */
    void checkRoom(UnifiedMessage message) {
        line.checkRoom(message.guarantee());
        queues.checkRoom(queue, message.payload().size(), () -> entry(message));
    }

    @Override
    public void accept(UnifiedMessage message) {
        StorageOutcomes outcomes = shared.outcomes();
        if (!wants(message) || (outcomes != null && !outcomes.isMissing(message, queue))) {
            return;
        }
        boolean guaranteed = message.guarantee() != Guarantee.FIRE_AND_FORGET;
        if (guaranteed && outcomes != null) {
            keep(message, outcomes);
            return;
        }
        CompletableFuture<Void> sent = send(message);
        if (guaranteed
                || terms.onSlow() != SlowConsumerPolicy.BLOCK
                || !shared.blockedOffers.add(() -> awaitRoom(message, sent))) {
            reportLoss(message, sent);
        }
    }

    private void keep(UnifiedMessage message, StorageOutcomes outcomes) {
        CompletableFuture<?> sent =
                outcomes.track(
                        queue,
                        directory.mayMiss(this)
                                ? unlessFull(message, send(message))
                                : line.add(entry(message), outcomes.whenFull()));
        if (internal || functionGroup != null) {
            outcomes.expect(sent.handle((stored, failure) -> report(failure)));
        } else {
            outcomes.keeping(name.name(), sent);
        }
    }

    /* The publisher takes a queue that is not found for one that wants nothing. */
    private CompletableFuture<Void> unlessFull(
            UnifiedMessage message, CompletableFuture<Void> sent) {
        return sent.exceptionallyCompose(
                failure -> {
                    if (code(failure) != ErrorCode.LIMIT_REACHED) {
                        return sent;
                    }
                    dropped(message, reason(failure));
                    directory.missed(this);
                    return CompletableFuture.failedFuture(
                            MpregRequestException.notFound("queue", queue));
                });
    }

    /* A receipt names the node's own names only if they have failed. */
    private StorageReport report(@Nullable Throwable failure) {
        return failure == null
                ? StorageReport.NOTHING
                : new StorageReport(
                        List.of(
                                new StorageReport.Outcome(
                                        StorageReport.Place.DURABLE_NAME,
                                        name.name(),
                                        ErrorCodec.typed(failure))),
                        false);
    }

    private CompletableFuture<Void> send(UnifiedMessage message) {
        return line.add(entry(message));
    }

    private SubscriptionQueues.Entry entry(UnifiedMessage message) {
        if (functionGroup != null) {
            return FunctionName.entry(message, shared.node.node());
        }
        return internal
                ? directory.internal.entry(message)
                : QueuedPublication.entry(
                        message, shared.node.node(), terms.coalesceBy(), QueueSubscription.LIVE);
    }

    /* Only the queue's owner knows whether there is room, so the publisher waits for each answer. */
    private void awaitRoom(UnifiedMessage message, CompletableFuture<Void> first) {
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        Timers.Timer limit =
                shared.platform
                        .timers()
                        .schedule(shared.settings.blockTime(), () -> over.complete(true));
        CompletableFuture<Void> sent = first;
        while (true) {
            CompletableFuture<Boolean> refused =
                    sent.handle((stored, failure) -> code(failure) == ErrorCode.LIMIT_REACHED);
            queues.await(CompletableFuture.anyOf(refused, over));
            if (over.isDone() || !refused.join()) {
                break;
            }
            CompletableFuture<Boolean> pause = new CompletableFuture<>();
            shared.platform.timers().schedule(BLOCKED_PAUSE, () -> pause.complete(true));
            queues.await(pause);
            sent = send(message);
        }
        limit.cancel();
        reportLoss(message, sent);
    }

    private static @Nullable ErrorCode code(@Nullable Throwable failure) {
        return failure != null && Futures.unwrap(failure) instanceof MpregException known
                ? known.code()
                : null;
    }

    private void reportLoss(UnifiedMessage message, CompletableFuture<Void> sent) {
        sent.whenComplete(
                (stored, failure) -> {
                    if (code(failure) == ErrorCode.LIMIT_REACHED) {
                        dropped(message, reason(failure));
                    } else if (failure != null && code(failure) != ErrorCode.NOT_FOUND) {
                        unsaved(message, failure);
                    }
                });
    }

    private DropReason reason(@Nullable Throwable refusal) {
        if (refusal != null
                && Futures.unwrap(refusal) instanceof MpregException known
                && known.details().containsKey(DroppedMessage.FOR_MEMORY)) {
            return DropReason.MEMORY;
        }
        return terms.onSlow() == SlowConsumerPolicy.BLOCK ? DropReason.BLOCKED : DropReason.NEWEST;
    }

    private void unsaved(UnifiedMessage message, Throwable failure) {
        shared.events.unsaved.increment();
        if (shared.events.warnings.allows()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "durable name ''{0}'' misses a message on ''{1}'', whose publisher does not wait for it: {2}",
                    LogText.of(name.name()),
                    message.topic(),
                    LogText.of(Futures.unwrap(failure).getMessage()));
        }
    }

    /** Reports a message that the queue has given up. */
    void dropped(DroppedMessage lost) {
        dropped(
                new UnifiedMessage(
                        lost.id(),
                        TopicName.of(lost.topic().orElse(QueueSubscription.QUEUES + "unknown")),
                        MessageKind.PUBSUB,
                        Guarantee.FIRE_AND_FORGET,
                        Priority.NORMAL,
                        NOTHING,
                        lost.correlationId()
                                .map(id -> Headers.of(Headers.CORRELATION_ID, id))
                                .orElse(Headers.NONE),
                        Provenance.local(MpregSystem.PUBSUB, shared.node.cluster()),
                        0,
                        UnifiedMessage.NO_DEADLINE),
                switch (lost.cause()) {
                    case OLDEST -> DropReason.OLDEST;
                    case NEWEST -> DropReason.NEWEST;
                    case COALESCED -> DropReason.COALESCED;
                    case EXPIRED -> DropReason.EXPIRED;
                });
    }

    void dropped(UnifiedMessage message, DropReason reason) {
        boolean report;
        synchronized (line) {
            report = drops.add(message, reason);
        }
        if (report) {
            shared.sequencer.defer(drops);
        }
    }

    /** The subscription that the reports name: the listener on this node, or else the name. */
    private final class DropSource implements PendingDrops.Source {
        @Override
        public String id() {
            return NameReceiver.this.id();
        }

        @Override
        public SubscriptionOwner owner() {
            return directory
                    .listener(queue)
                    .map(ListenerAdapter::owner)
                    .orElse(SubscriptionOwner.NOBODY);
        }

        @Override
        public PendingDrops drops() {
            return drops;
        }

        @Override
        public void onDropped(DropChunk chunk) {}
    }
}
