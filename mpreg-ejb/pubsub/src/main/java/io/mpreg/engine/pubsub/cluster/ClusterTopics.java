package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.Guarantee;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.cluster.protocol.BacklogQuery;
import io.mpreg.engine.pubsub.cluster.protocol.ExplainQuery;
import io.mpreg.engine.pubsub.cluster.protocol.GroupShare;
import io.mpreg.engine.pubsub.cluster.protocol.TopicQuestions;
import io.mpreg.engine.pubsub.deliver.OtherNodes;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.deliver.SubscriberGroup;
import io.mpreg.engine.pubsub.deliver.SubscriptionHandle;
import io.mpreg.engine.pubsub.durable.DurableNames;
import io.mpreg.engine.pubsub.publish.Forwarder;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.ClusterRouting;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.MessageFilter;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.RouteResult;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Pub/sub across the nodes of a cluster: connects the exchange and the router of this node with the
 * others.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class ClusterTopics implements ClusterRouting, OtherNodes, AutoCloseable {
    private static final Duration GOODBYE_TIME = Duration.ofSeconds(1);

    private final TopicPeers peers;
    private final Advertiser advertiser;
    private final RemoteInterests interests;
    private final WaitLeases waits;
    private final GroupRelay relay;
    private final Fanout fanout;
    private final TopicBatchReceiver receiver;
    private final BacklogPages pages;
    private final EarlyReplays early;
    private final ClusterExplainer explainer;
    private final MovingNames names;

    /** Registers the frames and catalog entries of pub/sub with a cluster. */
    public ClusterTopics(
            Cluster cluster,
            UnifiedRouter router,
            LocalExchange local,
            DurableNames durables,
            MemoryBudget memory) {
        peers = new TopicPeers(cluster, local.shared(), memory);
        advertiser =
                new Advertiser(
                        cluster.settings().maxInterests(),
                        cluster.catalog(),
                        local.shared(),
                        peers.workers);
        interests = new RemoteInterests(cluster.catalog(), local.shared());
        waits = new WaitLeases(peers);
        relay = new GroupRelay(peers);
        names = new MovingNames(peers, durables, advertiser::subscriber);
        fanout = new Fanout(peers, local.backlog(), relay);
        receiver = new TopicBatchReceiver(peers, local, relay, interests);
        pages = new BacklogPages(peers, local.backlog());
        early = new EarlyReplays(peers);
        explainer = new ClusterExplainer(peers, router, interests);
        peers.questions.answerLater(
                TopicQuestions.DRAIN,
                (from, nothing) -> {
                    // Lets a publication that has begun reach the links of all its nodes.
                    local.shared().sequencer.exclusively(() -> {});
                    return peers.of(from).link.drain().thenApply(done -> nothing);
                });
        cluster.onLost(waits::forget);
        cluster.onLost(peers::lose);
    }

    public MovingNames names() {
        return names;
    }

    /** Waits until the messages that other nodes have sent here so far are delivered. */
    public void awaitArrivals() {
        peers.await(peers.arrived(TopicQuestions.STEP_TIME));
    }

    /** Returns the port for this node's publications. */
    public Forwarder forwarder() {
        return fanout;
    }

    /** Sets the context in which messages of other nodes are delivered, on the calling thread. */
    public void receiveIn(Executor context) {
        receiver.receiveIn(context);
    }

    /** Prepares a subscription; returns the step that announces it after its registration. */
    public Consumer<SubscriptionHandle> subscribing(
            SubscriptionSpec spec, SubscriptionTerms terms, BacklogReplay replay) {
        ClusterReplay everywhere = new ClusterReplay(peers, pages, spec, terms, replay);
        // A group does not catch up, because its members on other nodes may have had the messages.
        boolean catchesUp = terms.group().isEmpty();
        replay.defer(catchesUp ? () -> early.begin(everywhere) : everywhere::begin);
        return handle -> {
            changed(handle.subscriber());
            boolean asks =
                    replay.isDeferred() && !(catchesUp && early.openAlone(everywhere, handle));
            handle.readyAfter(asks ? everywhere.complete(propagated(), handle) : propagated());
        };
    }

    /** Returns the newest message of each matching topic on all nodes that answer, newest first. */
    public List<UnifiedMessage> latest(TopicPattern pattern, int limit) {
        BacklogQuery query =
                BacklogQuery.first(new PatternSet(List.of(pattern)), MessageFilter.NONE, limit, 0);
        CompletableFuture<BacklogPages.Fetched> fetched =
                pages.fetch(peers.others(), TopicQuestions.LATEST, query, silent -> {});
        peers.await(fetched);
        List<RetainedMessage> all = new ArrayList<>(fetched.join().messages());
        pages.latest(query, Long.MAX_VALUE)
                .forEach(entry -> all.add(RetainedMessage.of(entry, peers.self)));
        return BacklogMerge.latest(all, limit);
    }

    /** Returns the metrics by name. */
    public Map<String, LongSupplier> metrics() {
        return Map.of(
                "sent",
                peers.sent::sum,
                "received",
                peers.received::sum,
                "handovers",
                peers.handedOver::sum,
                "refused",
                peers.refused::sum,
                "lost",
                peers.lost::sum,
                "unanswered",
                peers.unanswered::sum,
                "truncated",
                peers.truncated::sum,
                "interests",
                interests::size);
    }

    /**
     * Withdraws the ended subscriptions and sends the waiting messages, for a few seconds at most.
     */
    @Override
    public void close() {
        advertiser.withdraw();
        peers.await(propagated());
        // Messages that are still on their way to a group here must arrive, to be handed over.
        peers.await(peers.arrived(GOODBYE_TIME));
        peers.close();
    }

    // ---- the router

    @Override
    public void added(TopicPattern pattern, Interest interest) {
        if (WaitLeases.isWait(interest)) {
            waits.add(pattern);
        } else {
            advertiser.registration(pattern, interest, true);
        }
    }

    @Override
    public void removed(TopicPattern pattern, Interest interest) {
        if (WaitLeases.isWait(interest)) {
            waits.remove(pattern);
        } else {
            advertiser.registration(pattern, interest, false);
        }
    }

    @Override
    public void dispatch(UnifiedMessage event, RouteResult route) {
        fanout.dispatch(event, route);
    }

    @Override
    public Explanation explain(TopicName topic, MessageKind kind, Guarantee guarantee) {
        return explainer.explain(new ExplainQuery(topic, kind, guarantee));
    }

    @Override
    public CompletableFuture<Void> announced() {
        return CompletableFuture.allOf(waits.announced(), propagated());
    }

    @Override
    public void awaitAnnounced() {
        peers.await(announced());
    }

    private CompletableFuture<Void> propagated() {
        return peers.cluster.catalog().propagated();
    }

    @Override
    public boolean commandsAwaitedElsewhere() {
        return waits.commandsAwaited();
    }

    // ---- subscriptions and groups

    @Override
    public void changed(Subscriber subscriber) {
        advertiser.subscriber(subscriber);
    }

    @Override
    public void membersChanged(SubscriberGroup group, SubscriptionTerms terms, int change) {
        advertiser.members(
                new GroupShare(
                        group.id(),
                        group.choice(),
                        group.keyHeader(),
                        terms.patterns(),
                        terms.filter()),
                change);
    }

    @Override
    public boolean haveMembers(String group) {
        return interests.group(group) != null;
    }

    @Override
    public boolean handOver(String group, UnifiedMessage message) {
        return haveMembers(group)
                && OtherNodes.travels(message.topic())
                && relay.handOver(group, message, 0);
    }
}
