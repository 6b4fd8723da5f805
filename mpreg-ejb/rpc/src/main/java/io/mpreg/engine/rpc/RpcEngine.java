package io.mpreg.engine.rpc;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.UnstartedFlows;
import io.mpreg.engine.alert.Alerts;
import io.mpreg.engine.declaration.Declarations;
import io.mpreg.engine.event.SeriesSender;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.pubsub.spi.StandIns;
import io.mpreg.engine.pubsub.spi.TopicCollector;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.rpc.await.EventWaitRegistry;
import io.mpreg.engine.rpc.cluster.ClusterRpc;
import io.mpreg.engine.rpc.cluster.FederatedRpc;
import io.mpreg.engine.rpc.cluster.LateTries;
import io.mpreg.engine.rpc.collect.CollectedTopics;
import io.mpreg.engine.rpc.collect.LiveCollectors;
import io.mpreg.engine.rpc.durable.CallQueue;
import io.mpreg.engine.rpc.durable.CallServices;
import io.mpreg.engine.rpc.durable.KeptCalls;
import io.mpreg.engine.rpc.fit.DeployedFunctions;
import io.mpreg.engine.rpc.fit.WorkflowFit;
import io.mpreg.engine.rpc.provider.ProviderSelector;
import io.mpreg.engine.rpc.provider.Providers;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import io.mpreg.engine.rpc.spi.CallView;
import io.mpreg.engine.rpc.spi.ForeignCalls;
import io.mpreg.engine.rpc.spi.RequestMoves;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.engine.rpc.trigger.TopicTriggers;
import io.mpreg.engine.rpc.workflow.EndSender;
import io.mpreg.engine.rpc.workflow.Expectations;
import io.mpreg.engine.rpc.workflow.UnknownSteps;
import io.mpreg.engine.rpc.workflow.WaitingResults;
import io.mpreg.engine.rpc.workflow.WorkflowCounts;
import io.mpreg.engine.rpc.workflow.WorkflowHeap;
import io.mpreg.engine.rpc.workflow.WorkflowServices;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.UlidSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The RPC system of one node: registered functions and the requests that call them.
 *
 * <p><b>Threads.</b> Thread-safe. A function runs only on the executor of the client that
 * registered it. If the function can be slow, that executor must not run tasks on the submitting
 * thread.
 *
 * <p><b>Failure.</b> After {@link #close} every operation fails with {@link
 * io.mpreg.api.ErrorCode#UNAVAILABLE}, and open requests end as cancelled.
 */
public final class RpcEngine implements AutoCloseable {

    private final RpcHost host;
    private final Providers providers;
    private final UnstartedFlows flows;
    private final EventWaitRegistry waits;

    private final OpenRequests requests;

    private final ClientContext own;
    private final TopicTriggers topics;
    private final WaitingResults waitingResults;
    private final WorkflowCounts workflows;
    private final WorkflowFit fit;
    private final @Nullable ClusterRpc cluster;
    private final Optional<KeptCalls> durable;

    /** Creates an engine without other systems, limits of memory or rules of access. */
    public RpcEngine(
            RpcSettings settings,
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
                new Gate(GateSettings.defaults()),
                RpcNeighbours.NONE);
    }

    /**
     * Creates an engine, and resumes the durable requests that were stored before a restart.
     *
     * @param memory the budget for requests and results
     * @param gate the rules for stored and triggered calls
     */
    public RpcEngine(
            RpcSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor,
            MemoryBudget memory,
            Gate gate,
            RpcNeighbours neighbours) {
        Random random = new Random(ulids.next().low());
        providers = new Providers(router);
        gate.findProvidersBy(providers::owners);
        flows =
                new UnstartedFlows(
                        (delay, report) -> platform.timers().schedule(delay, report)::cancel);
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
        fit =
                new WorkflowFit(
                        new DeployedFunctions(providers::all, platform.clock()),
                        neighbours.members().map(RpcNeighbours.Members::cluster));
        waitingResults = new WaitingResults(host);
        workflows = new WorkflowCounts(platform.clock());
        requests =
                new OpenRequests(
                        host,
                        new ProviderSelector(router, node, providers, random),
                        waits,
                        neighbours.results());
        own =
                new ClientContext(
                        Caller.NODE,
                        new TreeCodec(),
                        gate.withoutPayloadLimit(),
                        platform.workers());
        topics = new TopicTriggers(host, requests, neighbours.topics(), own);
        new BuiltIns(host)
                .register(new ClientFunctions(host, requests, providers, topics, own, null));
        durable = neighbours.queues().map(clients -> keep(clients, neighbours, gate));

        cluster =
                neighbours
                        .members()
                        .map(members -> join(members, durable.orElseThrow()))
                        .orElse(null);
        durable.ifPresent(
                kept ->
                        kept.services()
                                .workflows()
                                .peers()
                                .complete(new NodePeers(kept, lateTries(), cluster)));
    }

    private KeptCalls durable() {
        return durable.orElseThrow(KeptCalls::missing);
    }

    private KeptCalls keep(
            Function<ClientContext, NodeQueueClient> queues, RpcNeighbours neighbours, Gate gate) {
        SeriesSender sender =
                new SeriesSender(
                        queues,
                        neighbours.topics().clients(),
                        new ClientContext(own.caller(), own.codec(), gate, own.callbacks()));
        MemoryAccount memory = host.memory().account("rpc results");
        WorkflowServices services =
                new WorkflowServices(
                        host,
                        requests,
                        waits,
                        topics::publish,
                        new EndSender(sender, gate, host),
                        own,
                        memory,
                        new WorkflowHeap(memory),
                        waitingResults,
                        workflows,
                        fit,
                        new Expectations(),
                        neighbours.retries(),
                        neighbours.outboxes(),
                        new UnknownSteps(host.platform().clock()),
                        new CompletableFuture<>());
        NodeQueueClient client = queues.apply(own);
        TopicCollector.Source collectors =
                neighbours
                        .collectors()
                        .orElseGet(() -> new LiveCollectors(host.router(), host.ulids()));
        return new KeptCalls(
                new CallServices(
                        services,
                        client,
                        queue -> awaited(queue, client, collectors),
                        collectors::now));
    }

    /* The events of requests have as many replicas as the requests. */
    private AwaitedTopics awaited(
            String queue, NodeQueueClient client, TopicCollector.Source collectors) {
        if (queue.equals(CallQueue.OWN)) {
            return CollectedTopics.own(collectors, host.platform());
        }
        int replicas = client.info(queue).orElseThrow(OpenRequests::stopping).settings().replicas();
        return CollectedTopics.replicated(collectors, host.platform(), replicas);
    }

    private ClusterRpc join(RpcNeighbours.Members members, KeptCalls kept) {
        return new ClusterRpc(host, members.cluster(), providers, kept, members.leaders(), own);
    }

    /** Follows the topic triggers of 0.4.0 in a registry, before the cluster starts. */
    public StandIns storeTriggers(Registry registry) {
        if (cluster != null) {
            cluster.markIn(registry);
        }
        return topics.storeIn(registry);
    }

    /** Creates the RPC operations of one client, which owns the functions it registers. */
    public SessionRpc client(ClientContext context) {
        return new NodeRpcClient(
                host.router(),
                flows,
                requests,
                new ClientFunctions(
                        host,
                        requests,
                        providers,
                        topics,
                        context,
                        cluster == null ? null : cluster.functions()),
                providers,
                durable,
                context,
                cluster);
    }

    /**
     * Reports the metrics of triggers, durable results, progress events and the cluster, each with
     * its name.
     */
    public void gauges(BiConsumer<String, Supplier<? extends Number>> registry) {
        topics.gauges(registry);
        registry.accept("rpc.workflows.unchecked", fit.remaining()::unchecked);
        registry.accept("rpc.cancellations.displaced", workflows::displacedCancellations);
        registry.accept("rpc.results.dropped", workflows::droppedResults);
        registry.accept("rpc.results.waitingBytes", waitingResults::bytes);
        registry.accept("rpc.lateValues.dropped", providers.steps().late()::dropped);
        registry.accept("rpc.progress.refused", requests.callerTopics()::refused);
        if (cluster != null) {
            cluster.metrics(registry);
        }
    }

    /**
     * Describes this node's open requests, and then its last finished graphs, whose ids pass a
     * test.
     */
    public Stream<CallView> calls(Predicate<String> ids) {
        return requests.views(ids);
    }

    /** Returns the statistics of the calls that were made at this node. */
    public List<FunctionReport> functionReports() {
        return requests.analytics();
    }

    /** Reports the metrics of RPC. */
    public void report(MetricSink out) {
        requests.report(out);
        workflows.report(out);
    }

    /** Returns the ids of the first submitted requests that need an operator. */
    public List<String> stuckRequests() {
        return workflows.stuck();
    }

    /**
     * Returns the steps that have lately stayed unknown when their sagas ended, with the seconds
     * since.
     */
    public Map<String, Double> unknownSteps() {
        return durable.map(kept -> kept.services().workflows().unknown().recent()).orElse(Map.of());
    }

    /**
     * Notes that the running tries of steps may be cut short by an orderly stop, which is no crash.
     */
    public void announceStop() {
        workflows.announceStop();
    }

    /** Returns the nodes that have stopped in order, but have kept open workflows. */
    public List<String> stoppedWithWork() {
        return cluster == null ? List.of() : cluster.stoppedWithWork();
    }

    /**
     * Follows the functions that applications declare: their owners, their topics, and their fit
     * with open workflows.
     */
    public void follow(Declarations declarations) {
        own.gate().findDeclarersBy(declarations.owners()::of);
        topics.follow(declarations.topics());
        fit.follow(
                declarations,
                new Scheduler(host.platform().workers(), host.platform(), requests::isClosed));
    }

    /** Reports the steps of open workflows that those functions do not fit. */
    public void measureFit(Alerts.Readings readings) {
        fit.measure(readings);
    }

    public RequestBackups backups() {
        return new RequestBackups(
                host,
                durable().own(),
                Optional.ofNullable(cluster).map(ClusterRpc::stores),
                client(own),
                new Scheduler(host.platform().workers(), host.platform(), requests::isClosed));
    }

    /** Returns the moves of durable requests; empty for a node that is alone. */
    public Optional<RequestMoves> moves() {
        return Optional.ofNullable(cluster).map(ClusterRpc::moves);
    }

    /** Returns the port for calls between clusters. */
    public ForeignCalls foreignCalls() {
        return new FederatedRpc(host, providers, requests.resultCache(), lateTries());
    }

    private LateTries lateTries() {
        return new LateTries(
                host.node().node(), providers, cluster == null ? null : cluster.members());
    }

    /** Publishes the end of every command from now on, even if its request has progress off. */
    public void publishCommandEnds() {
        waits.publishCommandEnds();
    }

    /** Lets a function collect its topics before it has a provider, if the client could be one. */
    public void declare(ClientContext context, FunctionSpec function) {
        ClientFunctions.admit(context, function);
        topics.declare(function);
    }

    /** Fails as the submission of a durable request would fail now, and stores nothing. */
    public void checkSubmission(ClientContext context, RpcRequest request) {
        CallRights.authorizeCall(context.permissions(), request, true);
        durable().check(request, context);
    }

    @Override
    public void close() {
        announceStop();
        flows.reportAll();
        topics.close();
        Optional.ofNullable(cluster).ifPresent(ClusterRpc::close);
        durable.ifPresent(KeptCalls::close);
        requests.close();
        providers.close();
    }

    /** Reports the calls under way. */
    public void activities(Consumer<Activity> sink) {
        requests.activities(sink);
    }
}
