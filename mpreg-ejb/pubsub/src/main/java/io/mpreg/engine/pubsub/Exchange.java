package io.mpreg.engine.pubsub;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.alert.ExpiryNotice;
import io.mpreg.engine.declaration.DeclaredTopics;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.pubsub.backlog.Backlog;
import io.mpreg.engine.pubsub.cluster.ClusterTopics;
import io.mpreg.engine.pubsub.cluster.LocalExchange;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.deliver.Subscriptions;
import io.mpreg.engine.pubsub.durable.DurableNames;
import io.mpreg.engine.pubsub.persistent.PersistentNames;
import io.mpreg.engine.pubsub.publish.GuaranteedPublisher;
import io.mpreg.engine.pubsub.publish.MemoryPressure;
import io.mpreg.engine.pubsub.publish.Publisher;
import io.mpreg.engine.pubsub.publish.UnguaranteedCopies;
import io.mpreg.engine.pubsub.spi.Drop;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.pubsub.spi.PublicationExport;
import io.mpreg.engine.pubsub.spi.StandIns;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.pubsub.spi.SubscriptionView;
import io.mpreg.engine.pubsub.spi.TopicCollector;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.engine.traffic.TopicTraffic;
import io.mpreg.wire.topic.Rejection;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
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
    private final Optional<PersistentNames> persistent;
    private final Subscribing subscribing;
    private final UnguaranteedCopies copies;
    private final Publisher publisher;
    private final GuaranteedPublisher guaranteed;
    private final Burst burst;
    private final MemoryPressure pressure;
    private final @Nullable ClusterTopics others;
    private final @Nullable Function<ClientContext, NodeQueueClient> queues;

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
                MemoryBudget.unlimited(),
                ExchangeNeighbours.NONE);
    }

    /**
     * Creates an exchange that knows the persistent names of its queues from the start.
     *
     * @param memory the budget for messages on the heap
     */
    public Exchange(
            PubSubSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor,
            MemoryBudget memory,
            ExchangeNeighbours neighbours) {
        this.queues = neighbours.queues().orElse(null);
        this.shared = new ExchangeContext(settings, node, platform, ulids, router, monitor, memory);
        this.backlog = new Backlog(settings, platform.clock(), shared.sequencer, memory);
        this.subscriptions = new Subscriptions(shared);
        this.durables = new DurableNames(shared, subscriptions);
        this.pressure = new MemoryPressure(shared, backlog, subscriptions::stream);
        this.copies = new UnguaranteedCopies(shared, neighbours.ownQueues());
        this.publisher = new Publisher(shared, backlog, pressure, copies, memory);
        this.burst = new Burst(publisher);
        this.persistent =
                neighbours
                        .names()
                        .map(
                                stored ->
                                        new PersistentNames(
                                                shared,
                                                subscriptions,
                                                stored,
                                                neighbours
                                                        .members()
                                                        .map(
                                                                members ->
                                                                        members.cluster()
                                                                                .clock())));
        this.guaranteed =
                new GuaranteedPublisher(shared, publisher, persistent.map(PersistentNames::copies));
        this.others = neighbours.members().map(members -> join(members, memory)).orElse(null);
        this.subscribing =
                new Subscribing(
                        shared, backlog, subscriptions, durables, persistent, publisher, others);
        sweepLater();
    }

    private ClusterTopics join(ExchangeNeighbours.Members members, MemoryBudget memory) {
        ClusterTopics joined =
                new ClusterTopics(
                        members.cluster(),
                        members.router(),
                        new LocalExchange(shared, backlog, pressure, guaranteed),
                        durables,
                        memory);
        publisher.join(joined.forwarder());
        guaranteed.awaitReceiversAt(members.gate());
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

    /** Hands the names in memory to other nodes before this one leaves its cluster. */
    public void leave() {
        Optional.ofNullable(others).ifPresent(joined -> joined.names().leave());
    }

    /** Takes durable names again after {@link #leave}. */
    public void stay() {
        Optional.ofNullable(others).ifPresent(joined -> joined.names().stay());
    }

    /** Creates a client with its own namespace of subscription ids. */
    public TopicClient client(ClientContext context) {
        return new ExchangeClient(this, subscribing, publisher, guaranteed, context);
    }

    /** Returns the means to publish several messages as one burst. */
    public Burst burst() {
        return burst;
    }

    /** Returns the publications that wait for a commit. */
    public DeferredPublications deferred() {
        return new DeferredPublications(
                this, publisher, guaranteed, persistent.map(PersistentNames::copies));
    }

    void declare(ClientContext context, SubscriptionSpec given) {
        SubscriptionSpec spec = withDefaults(context, given);
        subscribing.declare(context, spec, terms(context, spec));
    }

    /** Keeps the topics of declared names from other applications, from now on. */
    public void follow(DeclaredTopics declared) {
        shared.declared = Optional.of(declared);
    }

    public void standIns(StandIns source) {
        publisher.standIns(source);
    }

    /** Returns the subscriptions of the node itself that collect on disk; empty without queues. */
    public Optional<TopicCollector.Source> collectors() {
        return persistent.map(PersistentNames::collectors);
    }

    /** Returns the queues of functions by their names. It needs queues. */
    public Function<String, FunctionQueue> functionQueues(FunctionQueue.Limits limits) {
        return persistent.orElseThrow().functions(limits);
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
                subscriptionCount(),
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
        out.value(Metric.TOPIC_SUBSCRIPTIONS, subscriptionCount());
    }

    private int subscriptionCount() {
        return subscriptions.size() + persistent.map(PersistentNames::size).orElse(0);
    }

    /** Describes the subscriptions of this node. */
    public Stream<SubscriptionView> subscriptionViews() {
        return Stream.concat(
                subscriptions.stream().map(Subscriber::view),
                persistent.stream().flatMap(PersistentNames::views));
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
        persistent.ifPresent(PersistentNames::close);
        if (others != null) {
            others.close();
        }
    }

    /** Returns the rates of the busiest topics among the publications at this node. */
    public TopicTraffic.Reading traffic() {
        return publisher.traffic();
    }

    /** Creates a queue client for a publisher; empty if the node has no queues. */
    Optional<NodeQueueClient> queues(ClientContext context) {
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

    /** Ends the messages that a caller's persistent name has sent, up to the one with a mark. */
    public void acknowledge(Caller caller, String durable, long mark) {
        persistent.ifPresent(names -> names.acknowledge(caller, durable, mark));
    }

    /** Rejects the message with a mark, and returns the last mark that is void now; 0 for none. */
    public long reject(Caller caller, String durable, long mark, Rejection rejection) {
        return persistent.map(names -> names.reject(caller, durable, mark, rejection)).orElse(0L);
    }

    /** Keeps the message with a mark for a subscriber that can decode it. */
    public void unreadable(Caller caller, String durable, long mark, String error) {
        persistent.ifPresent(names -> names.unreadable(caller, durable, mark, error));
    }

    /** Returns whether a caller's persistent name is known to this node alone. */
    public boolean isProvisional(Caller caller, String durable) {
        return persistent.filter(names -> names.isProvisional(caller, durable)).isPresent();
    }

    /**
     * Stores a persistent name of an earlier release in a queue. Call it before the cluster starts
     * and there are clients; a repeated call adds only what is missing.
     *
     * @param name the name with its owner
     */
    public void restore(String name, SubscriptionSpec spec, Iterator<UnifiedMessage> messages) {
        persistent.orElseThrow().restore(name, spec, messages);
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

    int maxSubscriptions() {
        return shared.settings.maxSubscriptions();
    }

    private void sweepLater() {
        shared.platform.timers().upkeep(SWEEP, this::sweep);
    }

    private void sweep() {
        if (!shared.isClosed()) {
            shared.platform.workers().execute(backlog::sweep);
            shared.platform.workers().execute(publisher::sweep);
            sweepLater();
        }
    }

    /** Returns the durable names and functions of this node that are about to be deleted. */
    public Stream<ExpiryNotice> expiring() {
        return Stream.concat(
                durables.expiring(PersistentNames::subject).stream(),
                persistent.stream().flatMap(names -> names.expiring().stream()));
    }
}
