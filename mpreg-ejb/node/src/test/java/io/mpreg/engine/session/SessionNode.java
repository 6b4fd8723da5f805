package io.mpreg.engine.session;

import io.mpreg.api.Attachment;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.federation.spi.LocalFederation;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.lock.LockEngine;
import io.mpreg.engine.lock.LockSettings;
import io.mpreg.engine.lock.NodeCounters;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.MonitorSettings;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.node.NodeRouting;
import io.mpreg.engine.policy.Policies;
import io.mpreg.engine.pubsub.Burst;
import io.mpreg.engine.pubsub.Exchange;
import io.mpreg.engine.pubsub.ExchangeNeighbours;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.registry.LoneRegistry;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.PolicyBook;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.rpc.RpcEngine;
import io.mpreg.engine.rpc.RpcNeighbours;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.engine.schedule.NodeSchedules;
import io.mpreg.engine.session.spi.ClusterAdministration;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.session.spi.SessionSettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Trampoline;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.transaction.LocalTransactions;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.lock.LeaseService;
import io.mpreg.wire.topic.Rejection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One node's engines and sessions on virtual time; tasks run when the test says so. */
public final class SessionNode implements AutoCloseable {

    public static final NodeInfo NODE = new NodeInfo("n1", "c1", "test");

    public final VirtualTime time = new VirtualTime();
    public final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    public final NodeMonitor monitor;
    public final UnifiedRouter router = new UnifiedRouter(NODE);
    private final Policies policies;
    private final LockEngine locks;
    public final Exchange exchange;
    public final RpcEngine rpc;
    public final CacheEngine cache;
    public final QueueEngine queues;
    public final Sessions sessions;

    /** Makes queue operations fail unexpectedly. */
    public boolean broken;

    /** An error for queue operations to throw. */
    public @Nullable Error thrown;

    private @Nullable Throwable channelFailure;

    private final Platform platform;
    private final Gate gate = new Gate(GateSettings.defaults());

    public SessionNode() {
        this(SessionSettings.defaults(), PubSubSettings.defaults());
    }

    public SessionNode(SessionSettings settings, PubSubSettings pubSub) {
        this(settings, pubSub, MemoryBudget.unlimited());
    }

    public SessionNode(SessionSettings settings, PubSubSettings pubSub, MemoryBudget memory) {
        this(settings, pubSub, memory, new MemoryStore());
    }

    SessionNode(
            SessionSettings settings,
            PubSubSettings pubSub,
            MemoryBudget memory,
            QueueStore store) {
        platform = new Platform(time, time, tasks::add, Thread::new);
        UlidSource ulids = new UlidSource(time, new Random(1));
        policies =
                new Policies(
                        new PolicyBook(router, List.of()),
                        new LoneRegistry(NODE, Optional.empty(), ulids, memory),
                        Optional.empty(),
                        time,
                        ulids);
        locks =
                new LockEngine(
                        LockSettings.defaults(),
                        Duration.ofSeconds(10),
                        NODE.node(),
                        Optional.empty(),
                        new LoneRegistry(NODE, Optional.empty(), ulids, MemoryBudget.unlimited()),
                        platform,
                        MemoryBudget.unlimited());
        monitor = new NodeMonitor(MonitorSettings.defaults(), NODE, platform, ulids);
        rpc =
                new RpcEngine(
                        RpcSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        monitor,
                        MemoryBudget.unlimited(),
                        gate,
                        RpcNeighbours.NONE);
        cache =
                new CacheEngine(
                        CacheSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        monitor,
                        Optional.empty(),
                        MemoryBudget.unlimited());
        queues =
                new QueueEngine(
                        QueueEngineSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        monitor,
                        store,
                        MemoryBudget.unlimited(),
                        Optional.empty());
        exchange =
                new Exchange(
                        pubSub,
                        NODE,
                        platform,
                        ulids,
                        router,
                        monitor,
                        MemoryBudget.unlimited(),
                        new ExchangeNeighbours(
                                Optional.of(queues::nonCreating),
                                Optional.empty(),
                                Optional.of(
                                        queues.subscriptions(
                                                new ClientContext(
                                                        Caller.NODE,
                                                        Codecs.plain(),
                                                        gate,
                                                        tasks::add))),
                                Optional.empty()));
        sessions = new Sessions(settings, NODE, platform, ulids, monitor, memory, Client::new);
    }

    /** Connects a client that reads every frame. */
    public WireClient connect() {
        return new WireClient(this, true);
    }

    /** Connects an authenticated client. */
    public WireClient connect(String user, String... roles) {
        return new WireClient(
                this, true, new Caller("test", user, Set.of(roles), Caller.Origin.REMOTE));
    }

    /** Connects a client that reads only on demand. */
    public WireClient connectSlow() {
        return new WireClient(this, false);
    }

    /** Returns the pub/sub client of an application in the same process. */
    public TopicClient localTopics() {
        return new Client(Caller.local("test")).topics();
    }

    public int openSessions() {
        return ((Number) monitor.client().metrics().get("transport.sessions")).intValue();
    }

    /** Runs everything that is due now. */
    public void settle() {
        Runnable task;
        while ((task = tasks.poll()) != null) {
            task.run();
        }
        if (channelFailure != null) {
            throw new AssertionError("a test channel failed", channelFailure);
        }
    }

    /**
     * Wraps a channel so that {@link #settle} reports its failures, which the outbox would swallow.
     */
    Channel checked(Channel channel) {
        return new Channel() {
            @Override
            public void send(byte[] frame, Sent sent) {
                try {
                    channel.send(frame, sent);
                } catch (RuntimeException | AssertionError e) {
                    channelFailure = e;
                    throw e;
                }
            }

            @Override
            public void ping() {
                channel.ping();
            }

            @Override
            public void probe(Runnable read) {
                channel.probe(read);
            }

            @Override
            public boolean probeBlocks() {
                return channel.probeBlocks();
            }

            @Override
            public void close(int code, String reason) {
                channel.close(code, reason);
            }
        };
    }

    @Override
    public void close() {
        sessions.close();
        settle();
        rpc.close();
        exchange.close();
        queues.close();
        settle();
    }

    /** The engines for one session. */
    private final class Client implements SessionClient {
        @Override
        public LeaseService leases(String client) {
            return locks.leases(permissions(), client);
        }

        @Override
        public NodeCounters counters() {
            return locks.counters(permissions(), platform.workers());
        }

        @Override
        public LocalTransactions transactions() {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "this node has no transactions");
        }

        @Override
        public ClusterAdministration clusterAdministration() {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "this node has no registry");
        }

        private final ClientContext context;
        private final SessionRpc calls;
        private final TopicClient topics;
        private final NodeQueueClient queueing;

        Client(Caller caller) {
            context = new ClientContext(caller, new PayloadCodec(), gate, platform.workers());
            calls =
                    rpc.client(
                            new ClientContext(
                                    caller, context.codec(), context.gate(), new Trampoline()));
            topics = exchange.client(context);
            queueing = queues.client(context);
        }

        @Override
        public NodeSchedules schedules() {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "this node has no registry");
        }

        @Override
        public FederationClient federation() {
            return new LocalFederation(node().cluster(), Optional.empty(), permissions());
        }

        @Override
        public CacheClient cache(String region, Optional<String> correlation) {
            return cache.client(context, region, correlation);
        }

        @Override
        public Set<String> regions() {
            return cache.regions();
        }

        @Override
        public Explanation explain(String topic, Optional<MessageKind> kind, Guarantee guarantee) {
            return router.explain(TopicName.of(topic), kind, guarantee);
        }

        @Override
        public RoutingClient routing() {
            return new NodeRouting(policies, router, context.permissions());
        }

        @Override
        public Permissions permissions() {
            return context.permissions();
        }

        @Override
        public SessionRpc rpc() {
            return calls;
        }

        @Override
        public TopicClient topics() {
            return topics;
        }

        @Override
        public void acknowledge(String durable, long mark) {
            exchange.acknowledge(context.caller(), durable, mark);
        }

        @Override
        public long reject(String durable, long mark, Rejection rejection) {
            return exchange.reject(context.caller(), durable, mark, rejection);
        }

        @Override
        public void unreadable(String durable, long mark, String error) {
            exchange.unreadable(context.caller(), durable, mark, error);
        }

        @Override
        public Burst burst() {
            return exchange.burst();
        }

        @Override
        public NodeQueueClient queues() {
            if (thrown != null) {
                throw thrown;
            }
            if (broken) {
                throw new IllegalStateException("on purpose");
            }
            return queueing;
        }

        @Override
        public CacheClient cache(String region) {
            return cache(region, Optional.empty());
        }

        @Override
        public MonitorClient monitor() {
            return monitor.client();
        }

        @Override
        public Explanation explain(String topic) {
            return explain(topic, Optional.empty());
        }

        @Override
        public NodeInfo node() {
            return NODE;
        }

        @Override
        public Attachment attachment() {
            return Attachment.REMOTE;
        }
    }
}
