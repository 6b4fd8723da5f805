package io.mpreg.client;

import io.mpreg.api.Attachment;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.counter.CounterClient;
import io.mpreg.api.declaration.DeclarationClient;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.lock.LockClient;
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
import io.mpreg.client.cache.RemoteCache;
import io.mpreg.client.cache.SharedLoads;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.MessageBatch;
import io.mpreg.client.connection.PushHandler;
import io.mpreg.client.connection.RegistrationIds;
import io.mpreg.client.link.Connector;
import io.mpreg.client.lock.RemoteCounters;
import io.mpreg.client.lock.RemoteLeases;
import io.mpreg.client.monitor.RemoteMonitor;
import io.mpreg.client.queue.RemoteDeclarations;
import io.mpreg.client.queue.RemoteQueues;
import io.mpreg.client.queue.RemoteReplicas;
import io.mpreg.client.request.Request;
import io.mpreg.client.route.RemoteFederation;
import io.mpreg.client.route.RemoteRouting;
import io.mpreg.client.rpc.RemoteProviders;
import io.mpreg.client.rpc.RemoteRpc;
import io.mpreg.client.schedule.RemoteSchedules;
import io.mpreg.client.topic.RemoteTopics;
import io.mpreg.client.transaction.RemoteTransactions;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.bin.InvokeCodec;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.form.ErrorForms;
import io.mpreg.wire.lock.HeldLeases;
import io.mpreg.wire.lock.LeaseThreads;
import io.mpreg.wire.lock.LeasingClient;
import io.mpreg.wire.queue.TemporaryForms;
import io.mpreg.wire.text.LogText;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A client that speaks the protocol of a node over links of any kind. */
final class ProtocolClient implements RemoteMpregClient {

    private static final System.Logger LOG = System.getLogger(ProtocolClient.class.getName());

    private final Connection connection;
    private final ApplicationCodec codec;
    private final RemoteTopics topics;
    private final RemoteQueues queues;
    private final RemoteProviders providers;
    private final RemoteRpc rpc;
    private final RemoteMonitor monitor;
    private final RemoteRouting routing;
    private final RemoteTransactions transactions;
    private final SharedLoads loads = new SharedLoads();
    private final LeasingClient locks;

    ProtocolClient(
            Connector connector,
            ClientSettings settings,
            ClientThreads threads,
            ApplicationCodec codec) {
        this.connection = new Connection(connector, settings, threads);
        this.codec = codec;
        RegistrationIds ids = new RegistrationIds();
        this.topics = new RemoteTopics(connection, codec, ids, settings.window());
        this.queues = new RemoteQueues(connection, codec, ids);
        this.providers = new RemoteProviders(connection, codec);
        this.rpc = new RemoteRpc(connection, codec, providers);
        this.monitor = new RemoteMonitor(connection);
        this.routing = new RemoteRouting(connection);
        this.transactions = new RemoteTransactions(connection, codec.edition());
        this.locks =
                new LeasingClient(
                        new RemoteLeases(connection),
                        new LeaseThreads(threads::nanos, threads::after, threads.callbacks()),
                        new HeldLeases());
        connection.observe(state -> providers.abandon());
    }

    /** Starts connecting. Requests wait for the connection. */
    ProtocolClient start() {
        connection.start(
                new PushHandler() {
                    @Override
                    public void push(String op, Fields frame) {
                        ProtocolClient.this.push(op, frame);
                    }

                    @Override
                    public void messages(List<MessageBatch> messages) {
                        topics.messages(messages);
                    }

                    @Override
                    public void delivery(QueueCodec.Pushed delivery) {
                        queues.consumers().delivery(delivery);
                    }

                    @Override
                    public void block(BlockCodec.Block block) {
                        queues.consumers().block(block);
                    }

                    @Override
                    public void invocation(InvokeCodec.Invoked invoked) {
                        providers.invoke(invoked);
                    }
                });
        return this;
    }

    private void push(String op, Fields frame) {
        switch (op) {
            case "node.leaving" -> connection.drainLink();
            case "message" -> topics.message(frame);
            case "subscription.mark" -> topics.mark(frame);
            case "subscription.ended" -> topics.ended(frame);
            case "consumer.ended" -> queues.consumers().ended(frame);
            case "take.ended" -> queues.consumers().takeEnded(frame);
            case TemporaryForms.ENDED -> queues.temporaryEnded(frame);
            case "delivery" -> queues.consumers().delivery(frame);
            case "rpc.invoke" -> providers.invoke(frame);
            case "rpc.cancelled" -> providers.cancelled(frame);
            case "error" ->
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "the node refuses a frame: {0}",
                            LogText.of(ErrorForms.ERROR.read(frame)).toString());
            default -> LOG.log(System.Logger.Level.DEBUG, "ignoring a push of op {0}", op);
        }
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
    public TransactionClient transactions() {
        return transactions;
    }

    @Override
    public ReplicaClient replicas() {
        return new RemoteReplicas(connection);
    }

    @Override
    public QueueClient queues() {
        return queues;
    }

    @Override
    public CacheClient cache(String region) {
        if (region.isEmpty()) {
            throw MpregRequestException.field("region", "must not be empty");
        }
        return new RemoteCache(codec.edition().region(region), connection, codec, loads);
    }

    @Override
    public LockClient locks() {
        return locks;
    }

    @Override
    public CounterClient counters() {
        return new RemoteCounters(connection);
    }

    @Override
    public MonitorClient monitor() {
        return monitor;
    }

    @Override
    public Explanation explain(String topic) {
        return routing.explain(topic, Optional.empty(), Optional.empty());
    }

    @Override
    public Explanation explain(String topic, RouteKind kind) {
        return routing.explain(topic, Optional.of(kind), Optional.empty());
    }

    @Override
    public Explanation explain(String topic, Guarantee guarantee) {
        return routing.explain(topic, Optional.empty(), Optional.of(guarantee));
    }

    @Override
    public FederationClient federation() {
        return new RemoteFederation(connection);
    }

    @Override
    public DeclarationClient declarations() {
        return new RemoteDeclarations(connection);
    }

    @Override
    public ScheduleClient schedules() {
        return new RemoteSchedules(connection, codec);
    }

    @Override
    public RoutingClient routing() {
        return routing;
    }

    @Override
    public NodeInfo node() {
        if (connection.state() != ConnectionState.CONNECTED) {
            connection.await(Request.op("ping"));
        }
        return connection.node();
    }

    @Override
    public Edition edition() {
        return codec.edition();
    }

    @Override
    public Attachment attachment() {
        return connection.connector().attachment();
    }

    @Override
    public int openRequests() {
        return connection.openRequests();
    }

    @Override
    public ConnectionState state() {
        return connection.state();
    }

    @Override
    public void onState(Consumer<ConnectionState> observer) {
        connection.observe(observer);
    }

    @Override
    public void close() {
        if (connection.state() == ConnectionState.CLOSED) {
            return;
        }
        locks.close();
        topics.closing();
        queues.closing();
        connection.close();
        topics.closed();
        queues.closed();
        rpc.closed();
        connection.threads().close();
        codec.close();
    }
}
