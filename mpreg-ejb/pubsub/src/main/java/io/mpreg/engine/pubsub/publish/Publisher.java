package io.mpreg.engine.pubsub.publish;

import io.mpreg.api.Correlation;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Spans;
import io.mpreg.engine.pubsub.backlog.Backlog;
import io.mpreg.engine.pubsub.deliver.BlockedOffers;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.StorageOutcomes;
import io.mpreg.engine.pubsub.deliver.StorageReport;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.deliver.SubscriberGroup;
import io.mpreg.engine.pubsub.event.PublicationRecorder;
import io.mpreg.engine.pubsub.persistent.NameReceiver;
import io.mpreg.engine.pubsub.spi.PublicationExport;
import io.mpreg.engine.pubsub.spi.StandIns;
import io.mpreg.engine.queue.spi.client.PublicationProgress;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.MessageSeries;
import io.mpreg.engine.time.UlidSequence;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.traffic.TopicTraffic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns publications into messages, adds them to the backlog and dispatches them to their
 * receivers.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Publisher {

    private static final long NO_BURST = Long.MIN_VALUE;

    private final ExchangeContext shared;
    private final Backlog backlog;
    private final MemoryPressure memoryPressure;
    private final UnguaranteedCopies copies;
    private final Provenance provenance;
    private final TopicNameCache topics = new TopicNameCache();
    private final PublicationRecorder publications;

    /** Guarded by the sequencer lock. */
    private final DeduplicationWindow deduplication;

    /** Guarded by the sequencer lock. */
    private final UlidSequence ids;

    /** The timestamp of the current burst; guarded by the sequencer lock. */
    private long burstMillis = NO_BURST;

    /**
     * The last publication of the current burst that was checked; guarded by the sequencer lock.
     */
    private @Nullable AdmittedPublication lastAdmitted;

    /**
     * The pause that an earlier part of the current burst has earned; guarded by the sequencer
     * lock.
     */
    private @Nullable CompletableFuture<Void> burstPause;

    /**
     * The number of messages that are being handed to receivers, which may publish in turn; guarded
     * by the sequencer lock.
     */
    private int dispatching;

    /** Null outside a cluster; set before there are clients. */
    private @Nullable Forwarder forwarder;

    /** Null without federation; set before there are clients. */
    private @Nullable PublicationExport export;

    private volatile StandIns standIns = topic -> Map.of();

    public Publisher(
            ExchangeContext shared,
            Backlog backlog,
            MemoryPressure memoryPressure,
            UnguaranteedCopies copies,
            MemoryBudget memory) {
        this.shared = shared;
        this.backlog = backlog;
        this.memoryPressure = memoryPressure;
        this.copies = copies;
        this.publications =
                new PublicationRecorder(shared.monitor, shared.platform.clock().millis());
        this.ids = new UlidSequence(shared.ulids);
        this.deduplication =
                new DeduplicationWindow(
                        shared.settings.dedupeWindow(), shared.platform.clock(), memory);
        this.provenance = Provenance.local(MpregSystem.PUBSUB, shared.node.cluster());
    }

    /** Connects the publisher to the other nodes. Call it before there are clients. */
    public void join(Forwarder others) {
        shared.sequencer.exclusively(() -> forwarder = others);
    }

    public void standIns(StandIns source) {
        standIns = source;
    }

    /** Connects the publisher to other clusters. Call it before there are clients. */
    public void exportThrough(PublicationExport clusters) {
        shared.sequencer.exclusively(() -> export = clusters);
    }

    /** Returns the way of a guaranteed message to other clusters, if it has one. */
    Optional<PublicationExport.Shipment> shipment(Caller caller, UnifiedMessage message, int acks) {
        return export == null ? Optional.empty() : export.plan(caller, message, acks);
    }

    boolean isArrival(Caller caller) {
        return export != null && export.isArrival(caller);
    }

    /** Waits for a future if it may depend on other nodes. */
    public void awaitOthers(CompletableFuture<?> future) {
        if (forwarder != null) {
            forwarder.await(future);
        }
    }

    /** Waits like {@link #awaitOthers}, and returns the result or throws the failure. */
    public <T> T result(CompletableFuture<T> future) {
        awaitOthers(future);
        return Futures.join(future);
    }

    /** Releases the expired ids of EXACTLY_ONCE publications. */
    public void sweep() {
        shared.sequencer.exclusively(deduplication::trim);
    }

    /** Returns the rates of the busiest topics. */
    public TopicTraffic.Reading traffic() {
        shared.sequencer.lock();
        try {
            return publications.traffic(shared.platform.clock().millis());
        } finally {
            shared.sequencer.unlock();
        }
    }

    /** Returns the number of EXACTLY_ONCE ids evicted before their expiry. */
    public long evictedIds() {
        return deduplication.evicted();
    }

    /** Begins a burst, in which the calling thread's publications share one timestamp. */
    public void begin() {
        shared.sequencer.lock();
        burstMillis = shared.platform.clock().millis();
    }

    /**
     * Ends the burst of the calling thread; returns the pause that other nodes ask for, or null.
     */
    public @Nullable CompletableFuture<Void> end() {
        CompletableFuture<Void> pause = leaveBurst();
        shared.sequencer.unlock();
        return pause;
    }

    private @Nullable CompletableFuture<Void> leaveBurst() {
        CompletableFuture<Void> earlier = burstPause;
        CompletableFuture<Void> pause = takePause();
        burstMillis = NO_BURST;
        lastAdmitted = null;
        burstPause = null;
        return pause != null ? pause : earlier;
    }

    private @Nullable CompletableFuture<Void> takePause() {
        return forwarder != null && shared.sequencer.isOutermost() ? forwarder.takePause() : null;
    }

    /**
     * Publishes a FIRE_AND_FORGET message without waiting; the receipt is late while another node
     * lags.
     */
    public CompletableFuture<PublishReceipt> publishAsync(
            ClientContext context, Publication publication) {
        if (forwarder == null) {
            return CompletableFuture.completedFuture(publish(context, publication, false, null));
        }
        List<CompletableFuture<Void>> pauses = new ArrayList<>(0);
        PublishReceipt receipt = publish(context, publication, false, pauses);
        return pauses.isEmpty()
                ? CompletableFuture.completedFuture(receipt)
                : pauses.get(0).thenApply(over -> receipt);
    }

    /** Publishes a FIRE_AND_FORGET message. */
    public PublishReceipt publish(ClientContext context, Publication publication) {
        AdmittedPublication checked = lastAdmitted;
        return checked != null && shared.sequencer.isHeld() && checked.covers(context, publication)
                ? publishLike(checked, publication)
                : publish(context, publication, true, null);
    }

    private PublishReceipt publishLike(AdmittedPublication checked, Publication publication) {
        ClientContext context = checked.context();
        Payload payload = context.encode(publication.payload());
        Ulid given = publication.messageId().orElse(null);
        UnifiedMessage message =
                message(
                        given != null ? given : ids.next(burstMillis),
                        checked.topic(),
                        publication,
                        payload,
                        checked.headers(),
                        burstMillis);
        int matched = sequence(context, message, burstMillis, false, given == null);
        copies.send(context.permissions(), publication, message);
        return new PublishReceipt(message.id(), checked.headers().correlationId(), matched);
    }

    private PublishReceipt publish(
            ClientContext context,
            Publication publication,
            boolean mayWait,
            @Nullable List<CompletableFuture<Void>> pauses) {
        TopicName topic = admitted(context, publication);
        Payload payload = context.encode(publication.payload());
        Headers headers = headers(context, publication);
        prefilterInBurst(topic, publication.priority(), headers);
        Ulid given = publication.messageId().orElse(null);
        boolean blocking = mayBlock(context, mayWait);
        UnifiedMessage message;
        int matched;
        CompletableFuture<Void> pause;
        List<BlockedOffers.Offer> blocked = List.of();
        shared.sequencer.lock();
        try {
            if (shared.prefilter.isDue(topic, publication.priority())) {
                shared.prefilter.run(topic, publication.priority(), headers);
            }
            long now = burstMillis == NO_BURST ? shared.platform.clock().millis() : burstMillis;
            Ulid id = given != null ? given : ids.next(now);
            message = message(id, topic, publication, payload, headers, now);
            matched = sequence(context, message, now, blocking, given == null);
            copies.send(context.permissions(), publication, message);
            // A traced publication has a span of its own.
            if (burstMillis != NO_BURST && !headers.values().containsKey(Headers.TRACE_PARENT)) {
                lastAdmitted = new AdmittedPublication(context, publication, topic, headers);
            }
            pause = takePause();
            blocked = shared.sequencer.isOutermost() ? shared.blockedOffers.take() : blocked;
        } finally {
            shared.sequencer.unlock();
        }
        complete(blocked);
        if (pause != null && pauses != null) {
            pauses.add(pause);
        } else if (pause != null && blocking) {
            awaitOthers(pause);
        }
        return new PublishReceipt(message.id(), headers.correlationId(), matched);
    }

    /* Other publishers get the lock meanwhile, and must not find this burst's state. */
    private void prefilterInBurst(TopicName topic, Priority priority, Headers headers) {
        if (shared.sequencer.isHeld()
                && burstMillis != NO_BURST
                && dispatching == 0
                && shared.prefilter.isDue(topic, priority)) {
            CompletableFuture<Void> pause = leaveBurst();
            try {
                shared.prefilter.run(topic, priority, headers);
            } finally {
                burstMillis = shared.platform.clock().millis();
                burstPause = pause;
            }
        }
    }

    private static void complete(List<BlockedOffers.Offer> blocked) {
        for (int i = 0; i < blocked.size(); i++) {
            blocked.get(i).complete();
        }
    }

    private Headers headers(ClientContext context, Publication publication) {
        return shared.monitor.traced(
                Spans.Step.PUBLISH,
                publication.topic(),
                PrincipalHeader.ofLocal(context.caller(), Correlation.onto(publication.headers())));
    }

    /* A remote publisher never waits for a subscriber. */
    private static boolean mayBlock(ClientContext context, boolean mayWait) {
        return mayWait && context.caller().origin() != Caller.Origin.REMOTE;
    }

    private TopicName admitted(ClientContext context, Publication publication) {
        shared.checkOpen();
        TopicName topic = topics.of(publication.topic());
        context.gate().admitPublish(context.caller(), topic);
        context.permissions().authorize(Action.PUBLISH, topic.value());
        context.gate().admitHeaders(context.caller(), publication.headers());
        check(publication);
        if (publication.guarantee() != Guarantee.FIRE_AND_FORGET
                || shared.router.hasBindingsForAll()) {
            // Wrong options must be refused before the subscribers have the message.
            var unused = publication.copies();
        }
        return topic;
    }

    private UnifiedMessage message(
            Ulid id,
            TopicName topic,
            Publication publication,
            Payload payload,
            Headers headers,
            long now) {
        return new UnifiedMessage(
                id,
                topic,
                MessageKind.PUBSUB,
                publication.guarantee(),
                publication.priority(),
                payload,
                headers,
                provenance,
                now,
                deadline(publication, now));
    }

    /** Builds the message of a publication that a transaction has checked and encoded. */
    public UnifiedMessage committed(Publication publication) {
        return message(
                publication.messageId().orElseThrow(),
                topics.of(publication.topic()),
                publication,
                (Payload) Objects.requireNonNull(publication.payload()),
                publication.headers().without(MessageSeries.HEADER),
                shared.platform.clock().millis());
    }

    /** Publishes a committed FIRE_AND_FORGET message, except to the names that have it. */
    public void publishRest(
            ClientContext context, Publication publication, PublicationProgress progress) {
        UnifiedMessage message = message(context, publication);
        StorageOutcomes outcomes = new StorageOutcomes();
        outcomes.resume(message, progress);
        publish(context, message, true, outcomes);
        copies.send(context.permissions(), publication, message);
    }

    /** Hands a message that the subscribers have had to persistent names alone. */
    void repeatTo(List<NameReceiver> names, UnifiedMessage message, StorageOutcomes outcomes) {
        shared.sequencer.exclusively(
                () -> {
                    shared.outcomes(outcomes);
                    try {
                        names.forEach(name -> name.accept(message));
                    } finally {
                        shared.outcomes(null);
                    }
                });
    }

    /** Validates a guaranteed publication and builds its message. */
    UnifiedMessage message(ClientContext context, Publication publication) {
        TopicName topic = admitted(context, publication);
        Payload payload = context.encode(publication.payload());
        Ulid id = publication.messageId().orElseGet(shared.ulids::next);
        Headers headers = headers(context, publication);
        // A client or another cluster that passes such a message on does not keep the order.
        if (MessageSeries.includes(publication.guarantee(), id, headers)
                && context.caller().origin() != Caller.Origin.NODE) {
            headers = headers.without(MessageSeries.HEADER);
        }
        return message(id, topic, publication, payload, headers, shared.platform.clock().millis());
    }

    /**
     * Dispatches a guaranteed message. A duplicate goes only to receivers that recognise it, or
     * have refused it.
     *
     * @param mayWait whether the calling thread may wait for subscribers
     * @param outcomes collects the outcomes
     * @return the number of subscriptions and remote links that matched
     */
    int publish(
            ClientContext context,
            UnifiedMessage message,
            boolean mayWait,
            StorageOutcomes outcomes) {
        int matched;
        List<BlockedOffers.Offer> blocked = List.of();
        shared.sequencer.lock();
        try {
            shared.prefilter.before(message);
            standIn(message, outcomes);
            matched =
                    once(
                            message,
                            outcomes,
                            () ->
                                    sequence(
                                            context,
                                            message,
                                            message.timestamp(),
                                            mayBlock(context, mayWait),
                                            false),
                            () -> repeat(message));

            blocked = shared.sequencer.isOutermost() ? shared.blockedOffers.take() : blocked;
        } finally {
            shared.sequencer.unlock();
        }
        complete(blocked);
        return matched;
    }

    /** Dispatches a FIRE_AND_FORGET message that has waited behind guaranteed ones. */
    int publishHeld(ClientContext context, Publication publication, UnifiedMessage message) {
        int matched = publish(context, message, false, new StorageOutcomes());
        copies.send(context.permissions(), publication, message);
        return matched;
    }

    /* Under the sequencer lock, so that the groups are those that the dispatch sees. Before it, because the queue of a function may appear at any time. */
    private void standIn(UnifiedMessage message, StorageOutcomes outcomes) {
        if (message.guarantee() == Guarantee.FIRE_AND_FORGET
                || !message.targetCluster()
                        .orElse(shared.node.cluster())
                        .equals(shared.node.cluster())) {
            return;
        }
        standIns.of(message.topic())
                .forEach(
                        (group, store) -> {
                            if (shared.router.matching(message.topic()).stream()
                                    .noneMatch(interest -> interest.id().equals(group))) {
                                CompletableFuture<StorageReport> report = new CompletableFuture<>();
                                outcomes.expect(report);
                                shared.sequencer.defer(
                                        () ->
                                                StorageReport.of(
                                                                shared.node.node(),
                                                                store.apply(message))
                                                        .thenAccept(report::complete));
                            }
                        });
    }

    private void repeat(UnifiedMessage message) {
        if (forwarder != null) {
            forwarder.plan(message, false).repeat();
        }
        for (Target target : shared.router.route(message).targets()) {
            if (target.interest() instanceof NameReceiver name) {
                name.accept(message);
            }
        }
    }

    /**
     * Runs the dispatch of a guaranteed message, unless it is a duplicate. Needs the sequencer
     * lock.
     */
    int once(
            UnifiedMessage message,
            StorageOutcomes outcomes,
            IntSupplier dispatch,
            Runnable onDuplicate) {
        StorageOutcomes before = shared.outcomes();
        shared.outcomes(outcomes);
        try {
            boolean exact = message.guarantee() == Guarantee.EXACTLY_ONCE;
            DeduplicationWindow.First first = exact ? deduplication.find(message) : null;
            if (first == null) {
                int matched = dispatch.getAsInt();
                if (exact) {
                    deduplication.add(message, matched, outcomes.ofListeners());
                }
                return matched;
            }
            onDuplicate.run();
            outcomes.repeat(first.listeners(), message);
            deduplication.update(message, outcomes.ofListeners());
            return first.matched();
        } finally {
            shared.outcomes(before);
        }
    }

    /** Returns whether this node has dispatched an EXACTLY_ONCE message before. */
    boolean isDuplicate(UnifiedMessage message) {
        if (message.guarantee() != Guarantee.EXACTLY_ONCE) {
            return false;
        }
        shared.sequencer.lock();
        try {
            return deduplication.find(message) != null;
        } finally {
            shared.sequencer.unlock();
        }
    }

    /** Makes room for a guaranteed message, or refuses it. */
    void admit(UnifiedMessage message) {
        shared.sequencer.exclusively(() -> memoryPressure.admit(message));
    }

    private static long deadline(Publication publication, long now) {
        Optional<Duration> life = publication.timeToLive();
        return life.isEmpty() || life.get().isZero()
                ? UnifiedMessage.NO_DEADLINE
                : Deadlines.after(now, life.get());
    }

    /* Refuses options that would have no effect. */
    private static void check(Publication publication) {
        int acks = publication.requiredAcks();
        if (acks < 1 || (acks > 1 && publication.guarantee() != Guarantee.QUORUM)) {
            throw MpregRequestException.field(
                    "requiredAcks",
                    acks < 1
                            ? "it must be at least 1, was " + acks
                            : "only the guarantee QUORUM has a number of acknowledgements");
        }
        Optional<Duration> life = publication.timeToLive();
        if (life.isPresent() && !life.get().isZero() && Deadlines.millis(life.get()) < 1) {
            throw MpregRequestException.field(
                    "ttlMs", "it must be at least 1 ms, or 0 for no expiry, was " + life.get());
        }
    }

    /* Needs the sequencer lock. */
    private int sequence(
            ClientContext context,
            UnifiedMessage message,
            long now,
            boolean blocking,
            boolean fresh) {
        Caller caller = context.caller();
        // A nested publication must not wait, because the outer one still holds the lock.
        boolean waits = blocking && shared.sequencer.isOutermost();
        Forwarder.Distribution spread = forwarder == null ? null : forwarder.plan(message, waits);
        memoryPressure.before(message);
        shared.events.countPublished(message.topic());
        publications.add(context, message, now, fresh);
        if (!backlog.isOff()) {
            backlog.add(message, now);
        }
        boolean before = shared.blockedOffers.mayBlock(waits);
        dispatching++;
        try {
            int matched =
                    spread == null
                            ? dispatch(caller, message)
                            : exported(caller, message, spread.targets()) + spread.deliver();
            if (matched == 0 && shared.settings.logUnmatched()) {
                UnmatchedPublications.log(shared, message);
            }
            return matched;
        } finally {
            dispatching--;
            shared.blockedOffers.mayBlock(before);
        }
    }

    private int exported(Caller caller, UnifiedMessage message, List<Target> targets) {
        return export == null || message.guarantee() != Guarantee.FIRE_AND_FORGET
                ? 0
                : export.forward(caller, message, targets);
    }

    private int dispatch(Caller caller, UnifiedMessage message) {
        List<Target> targets =
                NameReceiver.withoutProviders(
                        shared.prefilter.candidates(shared.router.route(message), message),
                        message);
        int matched = 0;
        for (int i = 0; i < targets.size(); i++) {
            matched += deliver(targets.get(i), message) ? 1 : 0;
        }
        return matched + exported(caller, message, targets);
    }

    /** Hands a message to a target, and returns whether the receipt counts it. */
    private boolean deliver(Target target, UnifiedMessage message) {
        Interest interest = target.interest();
        if (interest instanceof Subscriber subscriber) {
            return subscriber.take(message);
        }
        if (interest instanceof RouteReceiver receiver) {
            receiver.accept(message);
        }
        if (interest instanceof SubscriberGroup group) {
            return group.wants(message);
        }
        if (interest instanceof NameReceiver name) {
            return name.counts(message);
        }
        return interest.kind() == InterestKind.SUBSCRIPTION
                || !target.node().equals(shared.node.node());
    }
}
