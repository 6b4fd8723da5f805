package io.mpreg.engine.pubsub;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.pubsub.backlog.Backlog;
import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.cluster.ClusterTopics;
import io.mpreg.engine.pubsub.cluster.LocalExchange;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.deliver.SubscriptionHandle;
import io.mpreg.engine.pubsub.deliver.Subscriptions;
import io.mpreg.engine.pubsub.durable.DurableNames;
import io.mpreg.engine.pubsub.publish.GuaranteedPublisher;
import io.mpreg.engine.pubsub.publish.MemoryPressure;
import io.mpreg.engine.pubsub.publish.Publisher;
import io.mpreg.engine.pubsub.publish.UnguaranteedCopies;
import io.mpreg.engine.pubsub.spi.Drop;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.pubsub.spi.PublicationExport;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.pubsub.spi.SubscriptionView;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.TopicPattern;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pub/sub system of one node: takes messages from publishers and delivers them to
 * subscriptions.
 *
 * <p>The publisher's thread hands a message to each subscription without waiting. The subscriber's
 * executor then calls the listener, in order, so there is at most one thread hop.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 *
 * <p><b>Failure.</b> After {@link #close} every request fails with {@link ErrorCode#UNAVAILABLE}.
 */
public final class Exchange implements AutoCloseable {

    private static final Duration SWEEP = Duration.ofSeconds(30);

    private final ExchangeContext shared;
    private final Backlog backlog;
    private final Subscriptions subscriptions;
    private final DurableNames durables;
    private final UnguaranteedCopies copies;
    private final Publisher publisher;
    private final GuaranteedPublisher guaranteed;
    private final Burst burst;
    private final MemoryPressure pressure;
    private final @Nullable ClusterTopics others;
    private final @Nullable Function<ClientContext, QueueClient> queues;

    public Exchange(
            PubSubSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor) {
        this(
                settings,
                node,
                platform,
                ulids,
                router,
                monitor,
                DurableStore.NONE,
                MemoryBudget.unlimited(),
                ExchangeNeighbours.NONE);
    }

    /**
     * Creates an exchange and restores the durable names from a store.
     *
     * @param store the store of persistent names; closed with the exchange
     * @param memory the budget for messages on the heap
     */
    public Exchange(
            PubSubSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor,
            DurableStore store,
            MemoryBudget memory,
            ExchangeNeighbours neighbours) {
        this.queues = neighbours.queues().orElse(null);
        this.shared = new ExchangeContext(settings, node, platform, ulids, router, monitor, memory);
        this.backlog = new Backlog(settings, platform.clock(), shared.sequencer, memory);
        this.subscriptions = new Subscriptions(shared);
        this.durables = new DurableNames(shared, subscriptions, store);
        this.pressure = new MemoryPressure(shared, backlog, subscriptions::stream);
        this.copies = new UnguaranteedCopies(shared, neighbours.ownQueues());
        this.publisher = new Publisher(shared, backlog, pressure, copies, memory);
        this.guaranteed = new GuaranteedPublisher(shared, publisher);
        this.burst = new Burst(publisher);
        durables.restore();
        this.others = neighbours.members().map(members -> join(members, memory)).orElse(null);
        sweepLater();
    }

    private ClusterTopics join(ExchangeNeighbours.Members members, MemoryBudget memory) {
        ClusterTopics joined =
                new ClusterTopics(
                        members.cluster(),
                        members.registry(),
                        members.router(),
                        new LocalExchange(shared, backlog, pressure, guaranteed),
                        durables,
                        memory);
        publisher.join(joined.forwarder());
        guaranteed.awaitReceiversAt(members.gate(), joined.forwarder());
        shared.join(joined);
        members.router().join(joined);
        subscriptions.stream().forEach(joined::changed);
        return joined;
    }

    /** Returns the metrics of the traffic between nodes, by name. */
    public Map<String, LongSupplier> clusterMetrics() {
        return others == null ? Map.of() : others.metrics();
    }

    /**
     * Sets the context in which messages of other nodes are delivered; it gathers the output to
     * sessions.
     */
    public void receiveIn(Executor context) {
        if (others != null) {
            others.receiveIn(context);
        }
    }

    /** Extends pub/sub to other clusters. Call it once, before there are clients. */
    public void exportThrough(PublicationExport export) {
        publisher.exportThrough(export);
    }

    /** Hands the durable names to other nodes before this one leaves its cluster. */
    public void leave() {
        Optional.ofNullable(others).ifPresent(joined -> joined.names().leave());
    }

    /** Takes durable names again after {@link #leave}. */
    public void stay() {
        Optional.ofNullable(others).ifPresent(joined -> joined.names().stay());
    }

    /** Creates a client with its own namespace of subscription ids. */
    public TopicClient client(ClientContext context) {
        return new ExchangeClient(this, publisher, guaranteed, context);
    }

    /** Returns the means to publish several messages as one burst. */
    public Burst burst() {
        return burst;
    }

    /** Returns the publications that wait for a commit. */
    public DeferredPublications deferred() {
        return new DeferredPublications(publisher, guaranteed);
    }

    /** Returns the counts since the start. */
    public ExchangeStatistics statistics() {
        shared.events.sweep.flush();
        return new ExchangeStatistics(
                shared.events.published.get(),
                shared.events.delivered.sum(),
                shared.events.failed.sum(),
                shared.events.unreadable.sum(),
                shared.events.unsaved.sum(),
                copies.missed(),
                publisher.evictedIds(),
                shared.events.drops.counts(),
                subscriptions.size(),
                backlog.messages(),
                backlog.bytes());
    }

    /** Gives each of these patterns its own metrics from now on. */
    public void countPatterns(List<TopicPattern> patterns) {
        shared.events.countPatterns(patterns);
    }

    /** Reports the metrics of pub/sub. */
    public void report(MetricSink out) {
        shared.events.report(out);
        copies.report(out);
        out.value(Metric.TOPIC_SUBSCRIPTIONS, subscriptions.size());
    }

    /** Describes the subscriptions of this node. */
    public Stream<SubscriptionView> subscriptionViews() {
        return subscriptions.stream().map(Subscriber::view);
    }

    /** Returns the most recent drops, oldest first. */
    public List<Drop> drops() {
        shared.events.sweep.flush();
        return shared.events.drops.last();
    }

    /** Ends every subscription; no listener is running when this returns. */
    @Override
    public void close() {
        shared.close();
        subscriptions.closeAll();
        if (others != null) {
            others.close();
        }
        durables.close();
    }

    /** Creates a queue client for a publisher; empty if the node has no queues. */
    Optional<QueueClient> queues(ClientContext context) {
        return queues == null
                ? Optional.empty()
                : Optional.of(
                        queues.apply(
                                new ClientContext(
                                        Caller.NODE,
                                        context.codec(),
                                        context.gate(),
                                        context.callbacks())));
    }

    /**
     * Applies the configured defaults to the spec of a client; the node's own subscriptions keep
     * theirs.
     */
    SubscriptionSpec withDefaults(ClientContext context, SubscriptionSpec spec) {
        return spec.slowPolicy().isPresent() || context.caller().origin() == Caller.Origin.NODE
                ? spec
                : spec.onSlow(shared.settings.onSlow());
    }

    /** Validates a spec, as far as that does not depend on existing subscriptions. */
    SubscriptionTerms terms(ClientContext context, SubscriptionSpec spec) {
        shared.checkOpen();
        SubscriptionTerms terms = SubscriptionTerms.of(spec, shared.settings);
        terms.check(context.caller());
        terms.authorize(context.permissions());
        return terms;
    }

    /**
     * Subscribes; a refused request changes nothing.
     *
     * @param before the subscription to replace; null for none
     */
    SubscriptionHandle subscribe(
            ClientContext context,
            SubscriptionSpec spec,
            SubscriptionTerms terms,
            Type type,
            MessageListener<Object> listener,
            @Nullable SubscriptionHandle before) {
        String id = spec.id().orElseGet(() -> shared.ulids.next().toString());
        ListenerAdapter adapter = new ListenerAdapter(shared, context, id, type, listener);
        BacklogReplay replay = new BacklogReplay(backlog, spec, terms);
        ClusterTopics joined = others;
        Consumer<SubscriptionHandle> announce =
                joined == null ? null : joined.subscribing(spec, terms, replay);
        String name =
                spec.durable().map(plain -> context.caller().owner() + '\n' + plain).orElse("");
        boolean moves = joined != null && joined.names().isElsewhere(name, adapter.isInProcess());
        if (joined != null
                && moves
                && !(adapter.isInProcess() && joined.names().isInProcessElsewhere(name))) {
            // The name exists, so its own messages take the place of the backlog.
            replay.cancel();
        }
        SubscriptionHandle handle =
                spec.durable().isPresent()
                        ? durables.attach(name, spec, terms, adapter, replay, before, moves)
                        : open(spec, terms, adapter, replay, before);
        if (shared.isClosed()) {
            subscriptions.closeAll();
            shared.checkOpen();
        }
        if (joined != null && announce != null) {
            announce.accept(handle);
            if (moves || joined.names().isElsewhere(name, adapter.isInProcess())) {
                handle.readyAfter(
                        CompletableFuture.allOf(
                                handle.pending().orElseThrow(),
                                joined.names().gather(name).thenAccept(handle::replays)));
            }
            joined.names()
                    .define(name)
                    .ifPresent(
                            defined ->
                                    handle.readyAfter(
                                            CompletableFuture.allOf(
                                                            handle.pending().orElseThrow(), defined)
                                                    .whenComplete(
                                                            (known, failure) -> {
                                                                if (failure != null) {
                                                                    handle.unsubscribe();
                                                                }
                                                            })));
            if (!adapter.isBatched()) {
                handle.pending().ifPresent(this::await);
            }
        }
        handle.check(replay);
        if (context.caller().origin() != Caller.Origin.NODE) {
            shared.router.otherClusters().ifPresent(clusters -> announce(clusters, terms, handle));
        }
        return handle;
    }

    private void await(CompletableFuture<Void> ready) {
        publisher.awaitOthers(ready);
        if (ready.isCompletedExceptionally()
                && Futures.unwrap(ready.handle((done, failure) -> failure).join())
                        instanceof MpregException refusal) {
            throw refusal;
        }
    }

    /** Ends the messages that a caller's persistent name has sent, up to the one with a mark. */
    public void acknowledge(Caller caller, String durable, long mark) {
        durables.acknowledge(caller.owner() + '\n' + durable, mark);
    }

    /** Returns whether a caller's persistent name is known to this node alone. */
    public boolean isProvisional(Caller caller, String durable) {
        ClusterTopics joined = others;
        return joined != null && joined.names().isProvisional(caller.owner() + '\n' + durable);
    }

    private static void announce(
            Router.OtherClusters clusters, SubscriptionTerms terms, SubscriptionHandle handle) {
        CompletableFuture<Void> known = clusters.announce(terms.patterns().patterns());
        if (!handle.listener().isBatched()) {
            clusters.await(known);
        } else if (!known.isDone()) {
            handle.readyAfter(CompletableFuture.allOf(handle.pending().orElse(known), known));
        }
    }

    List<UnifiedMessage> latest(TopicPattern pattern, int limit) {
        shared.checkOpen();
        long now = shared.platform.clock().millis();
        ClusterTopics joined = others;
        List<UnifiedMessage> newest =
                joined != null
                        ? joined.latest(pattern, limit)
                        : backlog.latest(new PatternSet(List.of(pattern)), limit);
        newest.removeIf(message -> message.deadline() <= now);
        return newest;
    }

    private SubscriptionHandle open(
            SubscriptionSpec spec,
            SubscriptionTerms terms,
            ListenerAdapter adapter,
            BacklogReplay replay,
            @Nullable SubscriptionHandle before) {
        Subscriber known = before == null ? null : before.nonDurable();
        if (before != null && known != null) {
            OptionalInt replayed =
                    subscriptions.replace(known, before.listener(), spec, terms, adapter, replay);
            if (replayed.isPresent()) {
                return new SubscriptionHandle(
                        adapter, known, replayed.getAsInt(), false, subscriptions.leaving());
            }
        }
        subscriptions.reserveSlot(before);
        if (before != null) {
            before.unsubscribe();
        }
        Subscriber subscriber =
                new Subscriber(shared, terms, adapter, null, subscriptions.closing());
        int replayed = subscriptions.open(subscriber, spec, replay, null);
        return new SubscriptionHandle(
                adapter, subscriber, replayed, false, subscriptions.leaving());
    }

    int maxSubscriptions() {
        return shared.settings.maxSubscriptions();
    }

    private void sweepLater() {
        shared.platform.timers().schedule(SWEEP, this::sweep);
    }

    private void sweep() {
        if (!shared.isClosed()) {
            shared.platform.workers().execute(backlog::sweep);
            shared.platform.workers().execute(publisher::sweep);
            sweepLater();
        }
    }
}
