package io.mpreg.engine.node;

import io.mpreg.api.Attachment;
import io.mpreg.api.Guarantee;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.declaration.DeclarationClient;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.lock.LockClient;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.cache.CacheClients;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.federation.spi.LocalFederation;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.lock.NodeCounters;
import io.mpreg.engine.pubsub.Burst;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.engine.schedule.NodeSchedules;
import io.mpreg.engine.session.spi.ClusterAdministration;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.traffic.TrafficMeter;
import io.mpreg.engine.transaction.LocalTransactions;
import io.mpreg.wire.lock.LeaseService;
import io.mpreg.wire.topic.Rejection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The in-process client of one application or session. The clients of the systems are created on
 * first use, because most sessions need few of them.
 */
final class NodeClient implements SessionClient {

    private final Systems systems;
    private final Permissions permissions;
    private final ClientContext context;
    private final Executor calls;
    private final Executor queueing;
    private final LocalTransactions transactions;
    private volatile @Nullable SessionRpc rpc;
    private volatile @Nullable TopicClient topics;
    private volatile @Nullable NodeQueueClient queues;
    private volatile @Nullable CacheClients regions;

    /**
     * Creates a client.
     *
     * @param calls runs its functions and the completions of its calls
     * @param queueing runs its consumers and the completions of its sends and acknowledgements
     */
    NodeClient(Systems systems, ClientContext context, Executor calls, Executor queueing) {
        this.systems = systems;
        this.permissions = context.permissions();
        this.context = context;
        this.calls = calls;
        this.queueing = queueing;
        this.transactions = systems.transactions().client(context);
    }

    private ClientContext on(Executor executor) {
        return new ClientContext(
                context.caller(),
                context.codec(),
                context.gate(),
                executor,
                context.permissions(),
                context.traffic());
    }

    @Override
    public Permissions permissions() {
        return permissions;
    }

    @Override
    public TrafficMeter traffic() {
        return context.traffic();
    }

    @Override
    public SessionRpc rpc() {
        SessionRpc known = rpc;
        if (known != null) {
            return known;
        }
        synchronized (this) {
            if (rpc == null) {
                rpc = systems.rpc().client(on(calls));
            }
            return rpc;
        }
    }

    @Override
    public TopicClient topics() {
        TopicClient known = topics;
        if (known != null) {
            return known;
        }
        synchronized (this) {
            if (topics == null) {
                topics = systems.exchange().client(context);
            }
            return topics;
        }
    }

    @Override
    public Optional<Cluster> cluster() {
        return systems.cluster();
    }

    @Override
    public ClusterAdministration clusterAdministration() {
        return new LocalClusterAdministration(systems, permissions);
    }

    @Override
    public boolean isProvisionalQueue(String queue) {
        return systems.queues().ownership().isProvisional(queue);
    }

    @Override
    public boolean isProvisionalName(String durable) {
        return systems.exchange().isProvisional(context.caller(), durable);
    }

    @Override
    public void acknowledge(String durable, long mark) {
        systems.exchange().acknowledge(context.caller(), durable, mark);
    }

    @Override
    public long reject(String durable, long mark, Rejection rejection) {
        return systems.exchange().reject(context.caller(), durable, mark, rejection);
    }

    @Override
    public void unreadable(String durable, long mark, String error) {
        systems.exchange().unreadable(context.caller(), durable, mark, error);
    }

    @Override
    public boolean hasProvisionalChanges() {
        return systems.sharedRegistry()
                .filter(shared -> shared.status().provisional() > 0)
                .isPresent();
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
    public LocalTransactions transactions() {
        return transactions;
    }

    @Override
    public void disconnected(boolean last) {
        transactions.disconnected();
        if (last) {
            systems.declarations().receivers().withdraw(context);
        } else {
            systems.declarations().receivers().lose(context);
        }
    }

    @Override
    public DeclarationClient declarations() {
        return systems.queues().declarations().client(context);
    }

    @Override
    public ReplicaClient replicas() {
        return systems.replicas().client(permissions);
    }

    @Override
    public NodeQueueClient queues() {
        NodeQueueClient known = queues;
        if (known != null) {
            return known;
        }
        synchronized (this) {
            if (queues == null) {
                queues = systems.queues().client(on(queueing));
            }
            return queues;
        }
    }

    private CacheClients caches() {
        CacheClients known = regions;
        if (known != null) {
            return known;
        }
        synchronized (this) {
            if (regions == null) {
                regions = systems.cache().clients(context);
            }
            return regions;
        }
    }

    @Override
    public CacheClient cache(String region) {
        return caches().region(context.codec().edition().region(region));
    }

    @Override
    public CacheClient cache(String region, Optional<String> correlation) {
        return caches().region(region, correlation);
    }

    @Override
    public LockClient locks() {
        return systems.locks().locks(context);
    }

    @Override
    public LeaseService leases(String client) {
        return systems.locks().leases(permissions, client);
    }

    @Override
    public NodeCounters counters() {
        return systems.locks().counters(permissions, context.callbacks());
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
    public NodeSchedules schedules() {
        return systems.schedules().client(context);
    }

    @Override
    public RoutingClient routing() {
        return new NodeRouting(systems.policies(), systems.router(), permissions);
    }

    @Override
    public Set<String> regions() {
        return systems.cache().regions().stream()
                .filter(permissions::seesRegion)
                .collect(Collectors.toSet());
    }

    @Override
    public NodeInfo node() {
        return systems.info();
    }

    @Override
    public Edition edition() {
        return context.codec().edition();
    }

    @Override
    public Attachment attachment() {
        return Attachment.SHARED;
    }
}
