package io.mpreg.engine.federation;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.FederationStatus;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.api.route.Explanation;
import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.federation.carrier.Announcer;
import io.mpreg.engine.federation.carrier.ArrivalHandler;
import io.mpreg.engine.federation.carrier.CacheCarrier;
import io.mpreg.engine.federation.carrier.CallCarrier;
import io.mpreg.engine.federation.carrier.ExportExplainer;
import io.mpreg.engine.federation.carrier.LocalInterests;
import io.mpreg.engine.federation.carrier.QueueCarrier;
import io.mpreg.engine.federation.carrier.SummaryResponder;
import io.mpreg.engine.federation.carrier.TimelineCarrier;
import io.mpreg.engine.federation.carrier.TopicArrivals;
import io.mpreg.engine.federation.carrier.TopicCarrier;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.durable.ArrivalLines;
import io.mpreg.engine.federation.durable.FederationQueues;
import io.mpreg.engine.federation.durable.LinkQueues;
import io.mpreg.engine.federation.durable.RemoteQueueNames;
import io.mpreg.engine.federation.protocol.RemoteCluster;
import io.mpreg.engine.federation.relay.GatewayDesk;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.federation.rule.ClusterRules;
import io.mpreg.engine.federation.spi.FederatedNode;
import io.mpreg.engine.federation.spi.FederationPort;
import io.mpreg.engine.federation.spi.FederationSettings;
import io.mpreg.engine.federation.spi.LinkDialler;
import io.mpreg.engine.federation.spi.LinkListener;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.pubsub.Exchange;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.rpc.RpcEngine;
import io.mpreg.engine.rpc.spi.ForeignCalls;
import io.mpreg.engine.transport.spi.Channel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The federation of one node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class FederationEngine implements FederationPort, AutoCloseable {

    /** The systems whose traffic crosses. */
    public record Participants(
            Exchange topics, RpcEngine rpc, QueueEngine queues, CacheEngine cache) {}

    /**
     * A federation that observes the router while the systems start, and so knows their stored
     * interests.
     */
    public static final class Starting {
        private final FederationSettings settings;
        private final LocalInterests interests = new LocalInterests();

        public Starting(FederationSettings settings, UnifiedRouter router) {
            this.settings = settings;
            router.observe(interests);
        }

        /**
         * Connects the systems. Call it before there are clients, and before the cluster starts.
         */
        public FederationEngine connect(FederatedNode node, Participants systems) {
            return new FederationEngine(
                    new FederationHost(settings, node, interests::watchesForwarding),
                    interests,
                    systems);
        }
    }

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final ClusterRules rules;
    private final Relay relay;
    private final GatewayDesk desk;
    private final LinkQueues queues;
    private final ArrivalLines held;
    private final ExportExplainer explainer;
    private final Announcer announcer;

    private FederationEngine(FederationHost host, LocalInterests interests, Participants systems) {
        this.host = host;
        directory = new ClusterDirectory(host.settings);
        rules = new ClusterRules(host, directory);
        relay = new Relay(host, directory);
        FederationQueues stores = new FederationQueues(host, systems.queues);
        held = new ArrivalLines(host, directory, relay, stores);
        desk = new GatewayDesk(host, relay, held::ofLink);
        queues = new LinkQueues(host, directory, relay, stores);
        RemoteQueueNames.keep(host, directory);
        explainer = new ExportExplainer(host, directory);
        ForeignCalls rpc = systems.rpc.foreignCalls();
        TopicCarrier topics = new TopicCarrier(host, directory, relay, queues);
        TopicArrivals arrivals =
                new TopicArrivals(host, topics, systems.topics::client, systems.topics.burst());
        CallCarrier calls = new CallCarrier(host, directory, relay, rpc);
        QueueCarrier sends = new QueueCarrier(host, directory, queues, held);
        CacheCarrier changes = new CacheCarrier(host, directory, relay, queues, systems.cache);
        ArrivalHandler.register(
                host,
                relay,
                stores,
                held,
                arrivals,
                Map.of(
                        FederationKind.PUBSUB,
                        arrivals::arrive,
                        FederationKind.RPC,
                        calls::arrive,
                        FederationKind.QUEUE,
                        sends::arrive,
                        FederationKind.CACHE,
                        changes::arrive));
        announcer =
                new Announcer(
                        host,
                        directory,
                        relay,
                        new SummaryResponder(host, directory, relay, interests, rpc));
        host.node.router().federate(announcer);
        TimelineCarrier.register(host, relay);
        host.node
                .monitor()
                .alerts()
                .watchLinks(
                        () ->
                                desk.isActive() || desk.activeNode().isEmpty()
                                        ? desk.links().stream()
                                                .collect(
                                                        Collectors.toMap(
                                                                LinkStatus::cluster,
                                                                link ->
                                                                        link.state()
                                                                                != LinkStatus.State
                                                                                        .DOWN))
                                        : Map.of());
        host.node.monitor().activities().add(MpregSystem.FEDERATION, queues::activities);
        systems.topics.exportThrough(topics);
        systems.queues.exportThrough(sends);
    }

    @Override
    public void start(LinkDialler dialler) {
        dialler.threads().ifPresent(host::runOn);
        announcer.blockWith(dialler::await);
        relay.start(dialler);
    }

    @Override
    public Optional<Supplier<String>> successorOf(String linkQueue) {
        return Optional.of(LinkQueues.target(linkQueue))
                .filter(cluster -> !cluster.equals(host.self))
                .map(cluster -> () -> queues.open(cluster));
    }

    @Override
    public void leaving(boolean now) {
        relay.leaving(now);
    }

    @Override
    public LinkListener accept(Channel channel, String principal) {
        return relay.accept(channel, principal);
    }

    @Override
    public FederationStatus status() {
        return new FederationStatus(
                host.self,
                true,
                host.settings.mode(),
                desk.activeNode(),
                desk.links(),
                directory.table().clusters().stream()
                        .filter(RemoteCluster::isReachable)
                        .map(RemoteCluster::name)
                        .toList(),
                queues.depths());
    }

    @Override
    public List<FederationRule> rules() {
        return directory.rules();
    }

    @Override
    public void check(FederationRule rule) {
        rules.check(rule);
        desk.check(rule);
    }

    @Override
    public boolean put(FederationRule rule) {
        check(rule);
        boolean created = rules.put(rule);
        announcer.awaitSummaries();
        return created;
    }

    @Override
    public boolean remove(String id) {
        return rules.remove(id);
    }

    @Override
    public FederationPlan plan() {
        return desk.plan();
    }

    @Override
    public void breaker(String cluster, boolean open) {
        desk.breaker(cluster, open);
    }

    @Override
    public Explanation explain(Explanation local, MessageKind kind, Guarantee guarantee) {
        return explainer.explain(local, kind, guarantee);
    }

    @Override
    public void receiveIn(Executor context) {
        relay.receiveIn(context);
    }

    public void report(MetricSink out) {
        desk.report(out);
    }

    /** Reports each gauge with its name. */
    public void gauges(BiConsumer<String, Supplier<? extends Number>> registry) {
        registry.accept(
                "federation.linksDown",
                () ->
                        desk.links().stream()
                                .filter(link -> link.state() == LinkStatus.State.DOWN)
                                .count());
        registry.accept("federation.queued", queues::served);
        registry.accept("federation.held", held::total);
        registry.accept("federation.dropped", host.events::drops);
        registry.accept("federation.refusedAnnouncements", desk::refusedAnnouncements);
    }

    @Override
    public void close() {
        host.stopping();
        announcer.close();
        relay.close();
        host.storeLoop.close();
        host.replicaLoop.close();
        queues.close();
    }
}
