package io.mpreg.engine.pubsub;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.backlog.Backlog;
import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.cluster.ClusterTopics;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.deliver.SubscriptionHandle;
import io.mpreg.engine.pubsub.deliver.Subscriptions;
import io.mpreg.engine.pubsub.durable.DurableNames;
import io.mpreg.engine.pubsub.persistent.MessagesInMemory;
import io.mpreg.engine.pubsub.persistent.PersistentNames;
import io.mpreg.engine.pubsub.persistent.SubscribeRequest;
import io.mpreg.engine.pubsub.publish.Publisher;
import io.mpreg.engine.pubsub.spi.LocalSubscription;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.name.ArchiveName;
import io.mpreg.wire.queue.UnreadablePayload;
import io.mpreg.wire.rpc.SignalIds;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Opens subscriptions: plain ones, those under a name in memory, and those under a persistent name.
 * It makes them known to other nodes and clusters, and carries the messages of a name that changes
 * its kind.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Subscribing {

    private final ExchangeContext shared;
    private final Backlog backlog;
    private final Subscriptions subscriptions;
    private final DurableNames durables;
    private final Optional<PersistentNames> persistent;
    private final Publisher publisher;
    private final @Nullable ClusterTopics others;

    Subscribing(
            ExchangeContext shared,
            Backlog backlog,
            Subscriptions subscriptions,
            DurableNames durables,
            Optional<PersistentNames> persistent,
            Publisher publisher,
            @Nullable ClusterTopics others) {
        this.shared = shared;
        this.backlog = backlog;
        this.subscriptions = subscriptions;
        this.durables = durables;
        this.persistent = persistent;
        this.publisher = publisher;
        this.others = others;
    }

    /**
     * Subscribes; a refused request changes nothing. Under a durable name it may block.
     *
     * @param before the subscription to replace; null for none
     */
    LocalSubscription subscribe(
            ClientContext context,
            SubscriptionSpec spec,
            SubscriptionTerms terms,
            Type type,
            MessageListener<Object> listener,
            @Nullable LocalSubscription before) {
        String id = spec.id().orElseGet(() -> shared.ulids.next().toString());
        SubscribeRequest request =
                new SubscribeRequest(
                        context.caller(),
                        owner(context.caller(), spec, terms),
                        spec,
                        terms,
                        new ListenerAdapter(
                                shared,
                                context,
                                id,
                                type,
                                UnreadablePayload.skipsOtherCases(spec, context.codec().edition()),
                                listener,
                                SignalIds.of(
                                        context.codec().edition(),
                                        spec,
                                        context.caller().application(),
                                        id)));
        LocalSubscription handle =
                spec.persistent() ? onDisk(context, request, before) : inMemory(request, before);
        if (shared.isClosed()) {
            handle.unsubscribe();
            subscriptions.closeAll();
            shared.checkOpen();
        }
        if (context.caller().origin() != Caller.Origin.NODE) {
            request.listener().endWithRight(terms, handle::unsubscribe);
            shared.router.otherClusters().ifPresent(clusters -> announce(clusters, terms, handle));
        }
        return handle;
    }

    /** Creates a persistent name without a subscriber, unless it exists. */
    void declare(ClientContext context, SubscriptionSpec spec, SubscriptionTerms terms) {
        Caller caller = context.caller();
        names().declare(
                        new SubscribeRequest(
                                caller, owner(caller, spec, terms), spec, terms, deaf(context)));
    }

    private String owner(Caller caller, SubscriptionSpec spec, SubscriptionTerms terms) {
        if (caller.baseName().isEmpty() || spec.durable().isEmpty()) {
            return caller.owner();
        }
        return persistent
                .flatMap(names -> names.succession().owner(caller, spec, terms))
                .or(
                        () ->
                                durables.owners(spec.durable().get())
                                        .filter(caller::isOwner)
                                        .max(ArchiveName.BY_VERSION))
                .orElseGet(caller::owner);
    }

    private ListenerAdapter deaf(ClientContext context) {
        return new ListenerAdapter(
                shared,
                context,
                shared.ulids.next().toString(),
                Payload.class,
                false,
                message -> {},
                SignalIds.NONE);
    }

    private LocalSubscription onDisk(
            ClientContext context, SubscribeRequest request, @Nullable LocalSubscription before) {
        return names().subscribe(
                        request,
                        before,
                        withBacklog -> collect(context, request, before, withBacklog));
    }

    private PersistentNames names() {
        return persistent
                .filter(names -> shared.settings.durability() != Durability.MEMORY)
                .orElseThrow(
                        () ->
                                MpregRequestException.field(
                                        "persistent",
                                        "this node keeps no durable names on disk; leave it out, or bind a queue to the topics"));
    }

    /* A subscription in memory that gets no credit does the collecting. */
    private MessagesInMemory.Collected collect(
            ClientContext context,
            SubscribeRequest of,
            @Nullable LocalSubscription before,
            boolean withBacklog) {
        String name = name(of);
        SubscriptionHandle replaced =
                before instanceof SubscriptionHandle one && !one.isOver() ? one : null;
        boolean replays =
                withBacklog && new BacklogReplay(backlog, of.spec(), of.terms()).isWanted();
        if (!replays
                && replaced == null
                && durables.with(name, any -> true).isEmpty()
                && !isElsewhere(of)) {
            return MessagesInMemory.Collected.NONE;
        }
        SubscriptionSpec spec =
                of.spec()
                        .shared(false)
                        .persistent(false)
                        .credit(0)
                        .onSlow(SlowConsumerPolicy.DROP_NEWEST);
        SubscriptionHandle collector =
                open(
                        new SubscribeRequest(
                                of.caller(),
                                of.owner(),
                                spec,
                                SubscriptionTerms.stored(spec),
                                deaf(context)),
                        replaced,
                        replays,
                        false);
        if (others != null) {
            others.awaitArrivals();
        }
        List<UnifiedMessage> messages = collector.subscriber().pending();
        collector.unsubscribe();
        return new MessagesInMemory.Collected(
                messages,
                collector.truncated(),
                () -> durables.remove(name, collector.subscriber()));
    }

    private SubscriptionHandle inMemory(
            SubscribeRequest request, @Nullable LocalSubscription before) {
        SubscriptionHandle replaced = before instanceof SubscriptionHandle one ? one : null;
        boolean named = request.spec().durable().isPresent();
        LocalSubscription onDisk = replaced == null ? before : null;
        if (onDisk != null) {
            // A refusal by the limit must come before the former subscription ends.
            subscriptions.reserveSlot(null);
            subscriptions.releaseSlot();
        }
        var former =
                persistent.filter(any -> named).flatMap(names -> names.release(request, onDisk));
        if (onDisk != null) {
            onDisk.unsubscribe();
        }
        SubscriptionHandle handle = open(request, replaced, former.isEmpty(), former.isPresent());
        try {
            former.ifPresent(
                    queue -> {
                        handle.pending().ifPresent(publisher::awaitOthers);
                        queue.accept(
                                messages -> handle.replays(handle.subscriber().merge(messages)));
                        handle.subscriber().pause(false);
                    });
        } catch (MpregException e) {
            handle.unsubscribe();
            durables.remove(name(request), handle.subscriber());
            throw e;
        }
        return handle;
    }

    private static String name(SubscribeRequest request) {
        return DurableNames.scoped(request.owner(), request.spec().durable().orElseThrow());
    }

    private boolean isElsewhere(SubscribeRequest request) {
        return others != null
                && request.spec().durable().isPresent()
                && others.names().isElsewhere(name(request), request.listener().isInProcess());
    }

    /**
     * Opens a subscription in memory.
     *
     * @param replays false if its name has messages that take the place of the backlog
     * @param paused true if its delivery waits for these
     */
    private SubscriptionHandle open(
            SubscribeRequest request,
            @Nullable SubscriptionHandle before,
            boolean replays,
            boolean paused) {
        SubscriptionSpec spec = request.spec();
        ListenerAdapter listener = request.listener();
        BacklogReplay replay = new BacklogReplay(backlog, spec, request.terms());
        ClusterTopics joined = others;
        Consumer<SubscriptionHandle> announce =
                joined == null ? null : joined.subscribing(spec, request.terms(), replay);
        boolean moves = isElsewhere(request);
        if (!replays
                || (joined != null
                        && moves
                        && !(listener.isInProcess()
                                && joined.names().isInProcessElsewhere(name(request))))) {
            replay.cancel();
        }
        SubscriptionHandle handle =
                spec.durable().isPresent()
                        ? durables.attach(
                                name(request),
                                spec,
                                request.terms(),
                                listener,
                                replay,
                                before,
                                moves || paused)
                        : openPlain(request, replay, before);
        if (joined != null && announce != null && !shared.isClosed()) {
            announce.accept(handle);
            if (moves || isElsewhere(request)) {
                handle.readyAfter(
                        CompletableFuture.allOf(
                                handle.pending().orElseThrow(),
                                joined.names().gather(name(request)).thenAccept(handle::replays)));
            }
            if (!listener.isBatched()) {
                handle.pending().ifPresent(this::await);
            }
        }
        handle.check(replay);
        return handle;
    }

    private SubscriptionHandle openPlain(
            SubscribeRequest request, BacklogReplay replay, @Nullable SubscriptionHandle before) {
        ListenerAdapter listener = request.listener();
        Subscriber known = before == null ? null : before.nonDurable();
        if (before != null && known != null) {
            OptionalInt replayed =
                    subscriptions.replace(
                            known,
                            before.listener(),
                            request.spec(),
                            request.terms(),
                            listener,
                            replay);
            if (replayed.isPresent()) {
                return new SubscriptionHandle(
                        listener, known, replayed.getAsInt(), false, subscriptions.leaving());
            }
        }
        subscriptions.reserveSlot(before);
        if (before != null) {
            before.unsubscribe();
        }
        Subscriber subscriber =
                new Subscriber(shared, request.terms(), listener, subscriptions.closing());
        int replayed = subscriptions.open(subscriber, request.spec(), replay, null);
        return new SubscriptionHandle(
                listener, subscriber, replayed, false, subscriptions.leaving());
    }

    private void await(CompletableFuture<Void> ready) {
        publisher.awaitOthers(ready);
        if (ready.isCompletedExceptionally()
                && Futures.unwrap(ready.handle((done, failure) -> failure).join())
                        instanceof MpregException refusal) {
            throw refusal;
        }
    }

    private static void announce(
            Router.OtherClusters clusters,
            SubscriptionTerms terms,
            LocalSubscription subscription) {
        CompletableFuture<Void> known = clusters.announce(terms.patterns().patterns());
        if (!(subscription instanceof SubscriptionHandle handle)
                || !handle.listener().isBatched()) {
            clusters.await(known);
        } else if (!known.isDone()) {
            handle.readyAfter(CompletableFuture.allOf(handle.pending().orElse(known), known));
        }
    }
}
