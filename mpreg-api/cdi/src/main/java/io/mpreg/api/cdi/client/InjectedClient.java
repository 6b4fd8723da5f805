package io.mpreg.api.cdi.client;

import io.mpreg.api.Attachment;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cdi.lock.InjectedLocks;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.receiver.Listeners;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.counter.CounterClient;
import io.mpreg.api.declaration.DeclarationClient;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.api.transaction.TransactionClient;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionPoint;
import java.io.NotSerializableException;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.time.Clock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The injected client. Every operation goes to the current node. */
public final class InjectedClient implements MpregClient, Serializable {
    private static final long serialVersionUID = 1L;

    private final transient NodeTracker node;
    private final transient Joining joining;
    private final transient Listeners listeners;
    private final transient InjectedRpc rpc;
    private final transient InjectedTopics topics;
    private final transient InjectedQueues queues;
    private final transient InjectedLocks locks;
    private final transient @Nullable BeanManager beans;

    public InjectedClient(NodeTracker node, ApplicationTransactions transactions) {
        this(node, new Listeners(node, transactions), transactions);
    }

    private InjectedClient(
            NodeTracker node, Listeners listeners, ApplicationTransactions transactions) {
        this(
                node,
                listeners,
                new InjectedLocks(node, listeners, transactions::isInTransaction),
                new Joining(transactions, null),
                null);
    }

    private InjectedClient(
            NodeTracker node,
            Listeners listeners,
            InjectedLocks locks,
            Joining joining,
            @Nullable BeanManager beans) {
        this.listeners = listeners;
        this.locks = locks;
        this.beans = beans;
        this.joining = joining;
        this.node = node;
        this.rpc = new InjectedRpc(node, joining, listeners);
        this.topics = new InjectedTopics(node, joining, listeners);
        this.queues = new InjectedQueues(node, joining, listeners);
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
    public ReplicaClient replicas() {
        return Forwarding.to(ReplicaClient.class, () -> node.client().replicas());
    }

    @Override
    public DeclarationClient declarations() {
        return new InjectedDeclarations(node);
    }

    @Override
    public QueueClient queues() {
        return queues;
    }

    @Override
    public CacheClient cache(String region) {
        return new InjectedCache(node, joining, region);
    }

    @Override
    public MonitorClient monitor() {
        return Forwarding.to(MonitorClient.class, () -> node.client().monitor());
    }

    @Override
    public Explanation explain(String topic) {
        return node.client().explain(topic);
    }

    @Override
    public Explanation explain(String topic, RouteKind kind) {
        return node.client().explain(topic, kind);
    }

    @Override
    public Explanation explain(String topic, Guarantee guarantee) {
        return node.client().explain(topic, guarantee);
    }

    @Override
    public FederationClient federation() {
        return Forwarding.to(FederationClient.class, () -> node.client().federation());
    }

    @Override
    public RoutingClient routing() {
        return Forwarding.to(RoutingClient.class, () -> node.client().routing());
    }

    @Override
    public InjectedLocks locks() {
        return locks;
    }

    @Override
    public CounterClient counters() {
        return new InjectedCounters(node);
    }

    @Override
    public ScheduleClient schedules() {
        return Forwarding.to(ScheduleClient.class, () -> node.client().schedules());
    }

    @Override
    public NodeInfo node() {
        return node.client().node();
    }

    @Override
    public Edition edition() {
        return node.application().settings().edition();
    }

    @Override
    public Attachment attachment() {
        return node.attach().attachment();
    }

    /** Returns the client for an injection point, which may have its own transaction mode. */
    public InjectedClient at(InjectionPoint point) {
        for (Annotation qualifier : point.getQualifiers()) {
            if (qualifier instanceof MpregTransactions chosen) {
                return with(chosen.value(), beans);
            }
        }
        return this;
    }

    @Override
    public TransactionClient transactions() {
        return new InjectedTransactions(node);
    }

    /** Returns a client that finds its application again after passivation. */
    public MpregClient passivatedWith(BeanManager manager) {
        return with(joining.mode(), manager);
    }

    /** Tells a sender whose topic needs an id that the transaction has yet to generate. */
    public void requireIds(Object value, Supplier<String> topic) {
        joining.transactions().requireIds(value, topic);
    }

    /** Returns the clock of the application's host. */
    public Clock clock() {
        return node.host().clock();
    }

    /** Returns this client in a mode. With a bean manager, it can be passivated. */
    public InjectedClient with(@Nullable TransactionMode mode, @Nullable BeanManager manager) {
        return new InjectedClient(
                node, listeners, locks, new Joining(joining.transactions(), mode), manager);
    }

    private Object writeReplace() throws NotSerializableException {
        if (beans == null) {
            throw new NotSerializableException(getClass().getName());
        }
        return new Passivated(beans, joining.mode());
    }

    /** The serialized form. CDI requires bean managers to be serializable. */
    private record Passivated(BeanManager beans, @Nullable TransactionMode mode)
            implements Serializable {
        private Object readResolve() {
            return beans.createInstance().select(InjectedClient.class).get().with(mode, beans);
        }
    }
}
