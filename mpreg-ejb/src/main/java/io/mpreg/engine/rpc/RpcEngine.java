package io.mpreg.engine.rpc;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.rpc.await.EventWaitRegistry;
import io.mpreg.engine.rpc.durable.DurableCalls;
import io.mpreg.engine.rpc.durable.QueuedCalls;
import io.mpreg.engine.rpc.provider.ProviderSelector;
import io.mpreg.engine.rpc.provider.Providers;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.QueueVisitor;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.rpc.trigger.TopicTriggers;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import java.util.Random;
import java.util.function.Function;

/**
 * RPC of one node: functions, and requests that run graphs of calls of them.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Functions run on the executor of the
 * client that registered them and nowhere else; that of a client whose functions may take long must
 * not run them on the thread that hands them over.
 *
 * <p><b>Failure.</b> After {@link #close} every operation fails with {@link
 * io.mpreg.api.ErrorCode#UNAVAILABLE}; requests that were open end as cancelled.
 */
public final class RpcEngine implements AutoCloseable {

    private final RpcHost host;
    private final Providers providers;
    private final EventWaitRegistry waits;

    private final OpenRequests requests;

    private final ClientContext own;
    private final TopicTriggers topics;
    private volatile DurableCalls durable = DurableCalls.NONE;
    private volatile ResultCache resultCache = ResultCache.NONE;

    public RpcEngine(
            RpcSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor) {
        this(settings, node, platform, ulids, router, monitor, MemoryBudget.unlimited());
    }

    /**
     * @param memory what requests and results are booked on that are kept on the heap
     */
    public RpcEngine(
            RpcSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor,
            MemoryBudget memory) {
        Random random = new Random(ulids.next().low());
        providers = new Providers(router);
        host =
                new RpcHost(
                        settings,
                        node,
                        platform,
                        ulids,
                        router,
                        monitor,
                        memory,
                        memory.account("rpc"),
                        memory.account("rpc keys", bytes -> providers.sweep()));
        waits = new EventWaitRegistry(host);
        requests =
                new OpenRequests(
                        host,
                        new ProviderSelector(router, node, providers, random),
                        waits,
                        () -> resultCache);
        own =
                new ClientContext(
                        Caller.NODE,
                        new TreeCodec(),
                        new Gate(new GateSettings(Integer.MAX_VALUE)),
                        platform.workers());
        topics = new TopicTriggers(host, requests, () -> durable, own);
        new BuiltIns(host).register(new ClientFunctions(host, requests, providers, topics, own));
    }

    /** RPC on behalf of one client; what it registers counts as one provider's. */
    public RpcClient client(ClientContext context) {
        return new NodeRpcClient(
                requests,
                new ClientFunctions(host, requests, providers, topics, context),
                providers,
                () -> durable,
                context);
    }

    /**
     * Lets the topics of functions call them. To be called once, before there are clients and kept
     * requests.
     *
     * @param clients the node's pub/sub for a client of it
     * @param enabled whether topics call functions; otherwise explanations say that they do not
     */
    public void callFrom(Function<ClientContext, TopicClient> clients, boolean enabled) {
        topics.from(clients, enabled);
    }

    /**
     * Keeps requests that are to outlive the node in queues, from now on, and takes up those that
     * an earlier run of the node left. To be called once, before there are clients.
     *
     * @param queues the node's queues for a client of them
     * @param visitor reads what is in a queue
     */
    public void keepRequestsIn(Function<ClientContext, QueueClient> queues, QueueVisitor visitor) {
        durable =
                new QueuedCalls(host, requests, queues.apply(own), visitor, topics::publish, own)
                        .open();
    }

    /** Publishes the end of every command from now on, also of requests without progress. */
    public void publishCommandEnds() {
        waits.publishCommandEnds();
    }

    /** Says where results of cacheable functions are kept; nowhere until then. */
    public void keepResultsIn(ResultCache cache) {
        resultCache = cache;
    }

    @Override
    public void close() {
        topics.close();
        durable.close();
        requests.close();
        providers.close();
    }
}
