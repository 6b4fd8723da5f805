package io.mpreg.engine.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Registration;
import io.mpreg.api.Ulid;
import io.mpreg.api.Value;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcPlan;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.spi.UnstartedFlows;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.DecisionTally;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.rpc.cluster.ClusterRpc;
import io.mpreg.engine.rpc.durable.KeptCalls;
import io.mpreg.engine.rpc.provider.Providers;
import io.mpreg.engine.rpc.remote.MemberQueries;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.KnownRequest;
import io.mpreg.engine.rpc.spi.ProviderOptions;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.engine.traffic.TrafficMeter;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.rpc.EncodedDecision;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.rpc.TriggeredCalls;
import io.mpreg.wire.rpc.WorkflowForms;
import io.mpreg.wire.rpc.WorkflowPositions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The RPC operations of one client of the node. */
final class NodeRpcClient implements SessionRpc {

    private static final String SINGLE = "call";

    private final OpenRequests requests;
    private final ClientFunctions registry;
    private final Providers providers;

    private final Optional<KeptCalls> durable;
    private final ClientContext context;
    private final Router router;
    private final UnstartedFlows flows;
    private final @Nullable ClusterRpc cluster;

    NodeRpcClient(
            Router router,
            UnstartedFlows flows,
            OpenRequests requests,
            ClientFunctions registry,
            Providers providers,
            Optional<KeptCalls> durable,
            ClientContext context,
            @Nullable ClusterRpc cluster) {
        this.router = router;
        this.flows = flows;
        this.cluster = cluster;
        this.requests = requests;
        this.registry = registry;
        this.providers = providers;

        this.durable = durable;
        this.context = context;
    }

    @Override
    public ValueCodec codec() {
        return context.codec();
    }

    @Override
    public Runnable watchFlow(UnstartedFlows.Defined flow) {
        return flows.watch(flow);
    }

    @Override
    public Value call(String function, @Nullable Object... args) {
        return execute(single(function, args)).result(SINGLE);
    }

    @Override
    public CompletionStage<Value> callAsync(String function, @Nullable Object... args) {
        return start(single(function, args), result -> result.result(SINGLE));
    }

    @Override
    public CompletionStage<Value> callWith(
            Headers headers, String function, @Nullable Object[] args) {
        return start(single(function, args).headers(headers), result -> result.result(SINGLE));
    }

    private static RpcRequest single(String function, @Nullable Object... args) {
        return RpcRequest.of(Command.of(SINGLE, function, args));
    }

    @Override
    public RpcResult execute(RpcRequest request) {
        if (request.delivery() == Guarantee.AT_LEAST_ONCE) {
            return await(executeDurable(request), () -> {});
        }
        OpenRequest execution = accept(request);
        return await(
                execution.result(), () -> execution.cancel("the calling thread was interrupted"));
    }

    private static <T> T await(Future<T> future, Runnable interrupted) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            interrupted.run();
            Thread.currentThread().interrupt();
            throw MpregException.of(
                    ErrorCode.CANCELLED,
                    "the calling thread was interrupted while it waited",
                    Map.of(),
                    e);
        } catch (ExecutionException e) {
            throw OpenRequest.failure(Objects.requireNonNull(e.getCause()));
        }
    }

    @Override
    public CompletionStage<RpcResult> executeAsync(RpcRequest request) {
        return start(request, result -> result);
    }

    @Override
    public CompletableFuture<Answer> ask(RpcRequest request) {
        OpenRequest execution = accept(request);
        return new CallerFuture<RpcResult, Answer>(
                        context,
                        result -> new Answer(result, execution.hasUnreadableArguments()),
                        execution)
                .follow(execution.result());
    }

    @Override
    public boolean isPrivateToOthers(String function) {
        return CallRights.privateTo(context.permissions(), function).isPresent();
    }

    private <T> CompletionStage<T> start(RpcRequest request, Function<RpcResult, T> answer) {
        if (request.delivery() == Guarantee.AT_LEAST_ONCE) {
            return startDurable(() -> executeDurable(request), answer);
        }
        OpenRequest execution;
        try {
            execution = accept(request);
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
        return new CallerFuture<>(context, answer, execution).follow(execution.result());
    }

    private <T, R> CompletableFuture<R> startDurable(
            Supplier<CompletableFuture<T>> start, Function<T, R> answer) {
        try {
            return new CallerFuture<>(context, answer, null).follow(start.get());
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public String submit(RpcRequest request) {
        return await(submitDurable(request, Optional.empty()), () -> {});
    }

    @Override
    public void submit(RpcRequest request, Ulid operation) {
        answer(submitDurable(request, Optional.of(operation)));
    }

    @Override
    public CompletionStage<String> submitAsync(RpcRequest request) {
        return startDurable(() -> submitDurable(request, Optional.empty()), id -> id);
    }

    @Override
    public Optional<RpcResult> result(String requestId) {
        return find(requestId).flatMap(KnownRequest::result);
    }

    @Override
    public Optional<KnownRequest> find(String requestId) {
        return submitted().find(requestId);
    }

    @Override
    public Optional<WorkflowStatus> status(String requestId) {
        return report(requestId).map(WorkflowReport::status);
    }

    @Override
    public CompletableFuture<Optional<WorkflowReport>> reportAsync(String requestId) {
        return submitted().status(requestId);
    }

    @Override
    public Optional<WorkflowStages> stages(String requestId) {
        return answer(stagesAsync(requestId));
    }

    @Override
    public CompletableFuture<Optional<WorkflowStages>> stagesAsync(String requestId) {
        return submitted().stages(requestId);
    }

    @Override
    public CompletableFuture<Map<String, String>> carriedAsync(String requestId) {
        return submitted().carried(requestId);
    }

    @Override
    public WorkflowPositions positions(List<String> requestIds) {
        return answer(positionsAsync(requestIds));
    }

    @Override
    public CompletableFuture<WorkflowPositions> positionsAsync(List<String> requestIds) {
        return submitted().positions(requestIds);
    }

    @Override
    public void checkPlan(Payload plan, StepTry.Planning terms) {
        durable().checkPlan(plan, terms, context);
    }

    @Override
    public WorkflowPage workflows(WorkflowQuery query) {
        return overview(query).page();
    }

    @Override
    public Optional<WorkflowReport> report(String requestId) {
        return answer(reportAsync(requestId));
    }

    @Override
    public WorkflowOverview overview(WorkflowQuery query, StopCause... only) {
        return search(new WorkflowForms.Search(query, List.of(only), false, Map.of()));
    }

    @Override
    public WorkflowOverview find(WorkflowQuery query, Map<String, String> carried) {
        return search(new WorkflowForms.Search(query, List.of(), false, carried));
    }

    @Override
    public boolean decide(String requestId, Decision decision) {
        return answer(submitted().decide(requestId, encoded(decision)));
    }

    @Override
    public DecisionTally decideAll(WorkflowQuery query, Decision decision) {
        return answer(submitted().decideAll(query, Map.of(), encoded(decision)));
    }

    private EncodedDecision encoded(Decision decision) {
        return EncodedDecision.of(decision, context.codec());
    }

    @Override
    public WorkflowOverview search(WorkflowForms.Search search) {
        return answer(submitted().list(search));
    }

    @Override
    public CompletableFuture<Boolean> decideAsync(WorkflowForms.ForOne request) {
        return submitted().decide(request.requestId(), request.decision());
    }

    @Override
    public CompletableFuture<DecisionTally> decideAllAsync(WorkflowForms.ForAll request) {
        return submitted().decideAll(request.query(), request.carried(), request.decision());
    }

    @Override
    public boolean retry(String requestId) {
        return answer(retryAsync(requestId));
    }

    @Override
    public CompletableFuture<Boolean> retryAsync(String requestId) {
        return submitted().decide(requestId, encoded(Decision.tryNow()));
    }

    @Override
    public boolean skip(String requestId, String command) {
        return answer(skipAsync(requestId, command));
    }

    @Override
    public CompletableFuture<Boolean> skipAsync(String requestId, String command) {
        return submitted().skip(requestId, command);
    }

    @Override
    public boolean signal(String requestId, String signal, @Nullable Object payload) {
        return SignalIds.send(
                requestId, signal, id -> answer(signalAsync(requestId, signal, payload, id)));
    }

    @Override
    public boolean signal(
            String requestId, String signal, @Nullable Object payload, String signalId) {
        return answer(signalAsync(requestId, signal, payload, Optional.of(signalId)));
    }

    @Override
    public CompletableFuture<Boolean> signalAsync(
            String requestId, String signal, @Nullable Object payload, Optional<String> signalId) {
        return submitted().signal(requestId, signal, payload, signalId);
    }

    private ClientWorkflows submitted() {
        return new ClientWorkflows(durable(), cluster, context);
    }

    private <T> T answer(CompletableFuture<T> future) {
        return cluster == null ? await(future, () -> {}) : cluster.requests().await(future);
    }

    @Override
    public boolean cancel(String requestId) {
        return answer(cancelAsync(requestId));
    }

    @Override
    public boolean cancelArrived(String requestId) {
        return answer(cancelArrivedAsync(requestId));
    }

    @Override
    public CompletableFuture<Boolean> cancelAsync(String requestId) {
        return cancelArrivedAsync(requestId)
                .exceptionallyCompose(failure -> cancelAfter(failure, requestId))
                .thenCompose(
                        done ->
                                done || durable.isEmpty()
                                        ? CompletableFuture.completedFuture(done)
                                        : cancelBehindStart(requestId));
    }

    /* The start may be in the outbox of the silent server. A plain call may still run there. */
    private CompletableFuture<Boolean> cancelAfter(Throwable failure, String requestId) {
        CompletableFuture<Boolean> failed = CompletableFuture.failedFuture(failure);
        return durable.isPresent() && MemberQueries.isSilence(OpenRequest.failure(failure))
                ? cancelBehindStart(requestId)
                        .thenCompose(
                                done -> done ? CompletableFuture.completedFuture(true) : failed)
                : failed;
    }

    private CompletableFuture<Boolean> cancelBehindStart(String requestId) {
        ClientWorkflows node = new ClientWorkflows(durable(), cluster, durable().services().own());
        return new CancelBehindStart(node, requestId, () -> cancelArrivedAsync(requestId)).run();
    }

    @Override
    public CompletableFuture<Boolean> cancelArrivedAsync(String requestId) {
        boolean here = requests.cancel(requestId, context.permissions());
        if (!here && durable.isPresent() && durable().own().has(requestId)) {
            return submitted().cancel(requestId);
        }
        CompletableFuture<Boolean> found =
                here || cluster == null
                        ? CompletableFuture.completedFuture(here)
                        : cluster.requests().cancel(requestId, context);
        return found.thenCompose(
                done -> done || durable.isEmpty() ? found : submitted().cancelTopicCall(requestId));
    }

    @Override
    public Registration register(FunctionSpec spec, FunctionHandler handler) {
        Registration registration = registry.register(spec, handler);
        if (cluster != null) {
            cluster.requests().await(cluster.announced());
        }
        router.otherClusters().ifPresent(others -> others.await(others.announceAll()));
        return registration;
    }

    @Override
    public Registration registerHere(
            FunctionSpec spec,
            ProviderOptions options,
            FunctionHandler handler,
            Consumer<MpregException> revoked) {
        return registry.register(spec, options, handler, revoked);
    }

    @Override
    public CompletableFuture<?> announced() {
        CompletableFuture<?> here =
                cluster == null
                        ? registry.bound()
                        : CompletableFuture.allOf(registry.bound(), cluster.announced());
        Optional<Router.OtherClusters> others = router.otherClusters();
        return others.isEmpty() ? here : CompletableFuture.allOf(here, others.get().announceAll());
    }

    @Override
    public List<FunctionInfo> functions(String pattern) {
        context.permissions().authorize(Action.MONITOR, "rpc.list");
        TopicPattern wanted = TopicPattern.of(pattern);
        return providers.functions().stream()
                .filter(info -> wanted.matches(TopicName.of(info.name())))
                .filter(info -> context.permissions().seesFunction(info.name()))
                .toList();
    }

    @Override
    public RpcPlan explain(RpcRequest request) {
        return requests.explain(checked(request, false), context);
    }

    @Override
    public Optional<CommandProgress> progress(String commandId) {
        Optional<CommandProgress> here = requests.progress(commandId, context.permissions());
        return here.isPresent() || cluster == null
                ? here
                : cluster.requests().progress(commandId, context);
    }

    @Override
    public List<CommandProgress> active() {
        context.permissions().authorize(Action.MONITOR, "rpc.active");
        List<CommandProgress> here = requests.active(context.permissions());
        return cluster == null
                ? here
                : Stream.concat(here.stream(), cluster.requests().active(context).stream())
                        .toList();
    }

    @Override
    public List<FunctionReport> analytics() {
        context.permissions().authorize(Action.MONITOR, "rpc.analytics");
        return requests.analytics().stream()
                .filter(report -> context.permissions().seesFunction(report.function()))
                .toList();
    }

    private OpenRequest accept(RpcRequest given) {
        OpenRequest open = counted(given, false, request -> requests.accept(request, context));
        countResult(open.result());
        return open;
    }

    /** Checks and begins a request, and counts it and its refusal. */
    private <T> T counted(RpcRequest request, boolean stored, Function<RpcRequest, T> begin) {
        context.traffic().called();
        try {
            return begin.apply(checked(request, stored));
        } catch (MpregException e) {
            throw context.traffic().refused(e);
        }
    }

    private CompletableFuture<RpcResult> countResult(CompletableFuture<RpcResult> outcome) {
        TrafficMeter traffic = context.traffic();
        if (traffic.isDirect()) {
            outcome.whenComplete(
                    (result, failure) -> {
                        if (result == null || !result.succeeded()) {
                            traffic.refused();
                        }
                        if (result != null) {
                            result.results()
                                    .forEach(
                                            (name, value) ->
                                                    traffic.payloadOut(value.payload().weight()));
                        }
                    });
        }
        return outcome;
    }

    private RpcRequest checked(RpcRequest request, boolean stored) {
        context.permissions().admitWork();
        CallRights.authorizeCall(context.permissions(), request, stored);
        if (TriggeredCalls.includes(request)) {
            throw MpregRequestException.field(
                    "requestId", "its form is reserved for the calls that publications cause");
        }
        return CallScope.traced(request);
    }

    private CompletableFuture<String> submitDurable(RpcRequest request, Optional<Ulid> operation) {
        return context.traffic()
                .watch(counted(request, true, one -> submitted().submit(one, operation)));
    }

    private CompletableFuture<RpcResult> executeDurable(RpcRequest request) {
        return countResult(counted(request, true, this::storeAndRun));
    }

    private CompletableFuture<RpcResult> storeAndRun(RpcRequest request) {
        return cluster == null || request.requestId().isEmpty()
                ? durable().execute(request, context)
                : cluster.requests().execute(durable().draft(request, context));
    }

    private KeptCalls durable() {
        return durable.orElseThrow(KeptCalls::missing);
    }
}
