package io.mpreg.engine.node;

import io.mpreg.api.Attachment;
import io.mpreg.api.Guarantee;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.engine.cache.CacheClients;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.federation.spi.LocalFederation;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.pubsub.Burst;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.transaction.LocalTransactions;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** The in-process client of one application or session. */
final class NodeClient implements SessionClient {

    private final Systems systems;
    private final Permissions permissions;
    private final RpcClient rpc;
    private final TopicClient topics;
    private final QueueClient queues;
    private final LocalTransactions transactions;
    private final CacheClients regions;
    private final RoutingClient routing;

    /**
     * Creates a client.
     *
     * @param calls runs its functions and the completions of its calls
     * @param queueing runs its consumers and the completions of its sends and acknowledgements
     */
    NodeClient(Systems systems, ClientContext context, Executor calls, Executor queueing) {
        this.systems = systems;
        this.permissions = context.permissions();
        this.rpc = systems.rpc().client(on(calls, context));
        this.topics = systems.exchange().client(context);
        this.queues = systems.queues().client(on(queueing, context));
        this.transactions = systems.transactions().client(context);
        this.regions = systems.cache().clients(context);
        this.routing = new NodeRouting(systems.policies(), systems.router(), permissions);
    }

    private static ClientContext on(Executor executor, ClientContext context) {
        return new ClientContext(
                context.caller(), context.codec(), context.gate(), executor, context.permissions());
    }

    @Override
    public Permissions permissions() {
        return permissions;
    }

    @Override
    public RpcClient rpc() {
        return rpc;
    }

    @Override
    public TopicClient topics() {
        return topics;
    }

    @Override
    public Optional<Cluster> cluster() {
        return systems.cluster();
    }

    @Override
    public SendStrategy sendStrategy() {
        return systems.queues().strategy();
    }

    @Override
    public Burst burst() {
        return systems.exchange().burst();
    }

    @Override
    public TransactionClient transactions() {
        return transactions;
    }

    @Override
    public void disconnected() {
        transactions.disconnected();
    }

    @Override
    public ReplicaClient replicas() {
        return systems.replicas().client(permissions);
    }

    @Override
    public QueueClient queues() {
        return queues;
    }

    @Override
    public CacheClient cache(String region) {
        return regions.region(region);
    }

    @Override
    public CacheClient cache(String region, Optional<String> correlation) {
        return regions.region(region, correlation);
    }

    @Override
    public MonitorClient monitor() {
        return systems.queries().client(permissions);
    }

    @Override
    public Explanation explain(String topic) {
        return explain(topic, Optional.empty());
    }

    @Override
    public Explanation explain(String topic, RouteKind kind) {
        return explain(topic, Optional.of(MessageKind.valueOf(kind.name())));
    }

    @Override
    public Explanation explain(String topic, Guarantee guarantee) {
        return explain(topic, Optional.empty(), guarantee);
    }

    @Override
    public Explanation explain(String topic, Optional<MessageKind> kind, Guarantee guarantee) {
        permissions.authorize(Action.MONITOR, "route.explain");
        if (!permissions.allows(Action.PUBLISH, topic)) {
            permissions.authorize(Action.SUBSCRIBE, topic);
        }
        Explanation local = systems.router().explain(TopicName.of(topic), kind, guarantee);
        return systems.federation()
                .map(links -> links.explain(local, kind.orElse(MessageKind.PUBSUB), guarantee))
                .orElse(local);
    }

    @Override
    public FederationClient federation() {
        return new LocalFederation(node().cluster(), systems.federation(), permissions);
    }

    @Override
    public RoutingClient routing() {
        return routing;
    }

    @Override
    public Set<String> regions() {
        return systems.cache().regions().stream()
                .filter(permissions::seesRegion)
                .collect(Collectors.toSet());
    }

    @Override
    public Map<String, ?> routeStatistics() {
        return RouteReport.of(systems.router().statistics());
    }

    @Override
    public NodeInfo node() {
        return systems.info();
    }

    @Override
    public Attachment attachment() {
        return Attachment.SHARED;
    }
}
