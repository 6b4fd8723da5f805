package io.mpreg.engine.pubsub;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.pubsub.backlog.Backlog;
import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.deliver.SubscriptionHandle;
import io.mpreg.engine.pubsub.deliver.Subscriptions;
import io.mpreg.engine.pubsub.durable.DurableNames;
import io.mpreg.engine.pubsub.publish.GuaranteedPublisher;
import io.mpreg.engine.pubsub.publish.MemoryPressure;
import io.mpreg.engine.pubsub.publish.Publisher;
import io.mpreg.engine.pubsub.spi.Drop;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.TopicPattern;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The pub/sub of one node: takes messages from publishers and brings them to subscriptions.
 *
 * <p>A message is handed to every subscription on its publisher's thread, which waits for nobody,
 * and from there to the listener on the subscriber's executor: one hop, in order.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 *
 * <p><b>Failure.</b> After {@link #close} every request fails with {@link ErrorCode#UNAVAILABLE}.
 */
public final class Exchange implements AutoCloseable {

    private static final Duration SWEEP = Duration.ofSeconds(30);

    private final ExchangeContext hub;
    private final Backlog backlog;
    private final Subscriptions subscriptions;
    private final DurableNames durables;
    private final Publisher publishing;
    private final GuaranteedPublisher guaranteed;
    private final Burst burst;
    private volatile @Nullable Function<ClientContext, QueueClient> queues;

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
                MemoryBudget.unlimited());
    }

    /**
     * A node's pub/sub that puts the durable names in place which a store has kept.
     *
     * @param store where durable names survive a restart; closed with this
     * @param memory what the messages are booked on that are kept on the heap
     */
    public Exchange(
            PubSubSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor,
            DurableStore store,
            MemoryBudget memory) {
        this.hub = new ExchangeContext(settings, node, platform, ulids, router, monitor, memory);
        this.backlog = new Backlog(settings, platform.clock(), hub.sequencer, memory);
        this.subscriptions = new Subscriptions(hub);
        this.durables = new DurableNames(hub, subscriptions, store);
        this.publishing =
                new Publisher(
                        hub, backlog, new MemoryPressure(hub, backlog, subscriptions::stream));
        this.guaranteed = new GuaranteedPublisher(hub, publishing);
        this.burst = new Burst(publishing);
        durables.restore();
        sweepLater();
    }

    /**
     * Sends publications that are to be kept to the queues that are bound to their topics, from now
     * on. To be called once, before there are clients.
     *
     * @param client the node's queues for a client of them, which makes no queue by sending to it
     */
    public void keepPublicationsIn(Function<ClientContext, QueueClient> client) {
        queues = client;
    }

    /** Pub/sub for one client; subscription ids belong to what this returns. */
    public TopicClient client(ClientContext context) {
        return new ExchangeClient(this, publishing, guaranteed, context);
    }

    /** Lets clients publish several messages in one go. */
    public Burst burst() {
        return burst;
    }

    /** What was done since the start. */
    public ExchangeStatistics statistics() {
        hub.events.sweep.flush();
        return new ExchangeStatistics(
                hub.events.published.get(),
                hub.events.delivered.sum(),
                hub.events.failed.sum(),
                hub.events.unreadable.sum(),
                hub.events.unsaved.sum(),
                hub.events.drops.counts(),
                subscriptions.size(),
                backlog.messages(),
                backlog.bytes());
    }

    /** The last messages that subscribers did not get, the oldest first. */
    public List<Drop> drops() {
        hub.events.sweep.flush();
        return hub.events.drops.last();
    }

    /** Ends every subscription; no listener is at work when this returns. */
    @Override
    public void close() {
        hub.close();
        subscriptions.closeAll();
        durables.close();
    }

    /** The queues of the node for a client; empty if it has none. */
    Optional<QueueClient> queues(ClientContext context) {
        Function<ClientContext, QueueClient> known = queues;
        return known == null
                ? Optional.empty()
                : Optional.of(
                        known.apply(
                                new ClientContext(
                                        Caller.NODE,
                                        context.codec(),
                                        context.gate(),
                                        context.callbacks())));
    }

    /** What a subscriber asks for, checked as far as it is not a matter of what is there. */
    SubscriptionTerms terms(ClientContext context, SubscriptionSpec spec) {
        hub.checkOpen();
        SubscriptionTerms terms = SubscriptionTerms.of(spec, hub.settings);
        terms.check(context.caller());
        return terms;
    }

    /**
     * Subscribes; what is refused changes nothing.
     *
     * @param before the subscription whose place it takes; null if there is none
     */
    SubscriptionHandle subscribe(
            ClientContext context,
            SubscriptionSpec spec,
            SubscriptionTerms terms,
            Type type,
            MessageListener<Object> listener,
            @Nullable SubscriptionHandle before) {
        String id = spec.id().orElseGet(() -> hub.ulids.next().toString());
        ListenerAdapter outlet = new ListenerAdapter(hub, context, id, type, listener);
        BacklogReplay replay = new BacklogReplay(backlog, spec, terms);
        SubscriptionHandle place =
                spec.durable().isPresent()
                        ? durables.attach(
                                owner(context.caller()) + '\n' + spec.durable().get(),
                                spec,
                                terms,
                                outlet,
                                replay,
                                before)
                        : open(spec, terms, outlet, replay, before);
        if (hub.isClosed()) {
            subscriptions.closeAll();
            hub.checkOpen();
        }
        return place;
    }

    List<UnifiedMessage> latest(TopicPattern pattern, int limit) {
        hub.checkOpen();
        long now = hub.platform.clock().millis();
        List<UnifiedMessage> newest = backlog.latest(new PatternSet(List.of(pattern)), limit);
        newest.removeIf(message -> message.deadline() <= now);
        return newest;
    }

    private SubscriptionHandle open(
            SubscriptionSpec spec,
            SubscriptionTerms terms,
            ListenerAdapter outlet,
            BacklogReplay replay,
            @Nullable SubscriptionHandle before) {
        Subscriber known = before == null ? null : before.nonDurable();
        if (before != null && known != null) {
            OptionalInt replayed =
                    subscriptions.replace(known, before.listener(), spec, terms, outlet, replay);
            if (replayed.isPresent()) {
                return new SubscriptionHandle(
                        outlet, known, replayed.getAsInt(), false, subscriptions.leaving());
            }
        }
        subscriptions.reserveSlot(before);
        if (before != null) {
            before.unsubscribe();
        }
        Subscriber subscriber = new Subscriber(hub, terms, outlet, null, subscriptions.closing());
        int replayed = subscriptions.open(subscriber, spec, replay, null);
        return new SubscriptionHandle(outlet, subscriber, replayed, false, subscriptions.leaving());
    }

    private static String owner(Caller caller) {
        if (!caller.principal().isEmpty()) {
            return "user " + caller.principal();
        }
        return caller.origin() == Caller.Origin.REMOTE ? "" : "app " + caller.application();
    }

    private void sweepLater() {
        hub.platform.timers().schedule(SWEEP, this::sweep);
    }

    private void sweep() {
        if (!hub.isClosed()) {
            hub.platform.workers().execute(backlog::sweep);
            sweepLater();
        }
    }
}
