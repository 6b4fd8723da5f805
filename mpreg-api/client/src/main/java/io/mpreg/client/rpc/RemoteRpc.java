package io.mpreg.client.rpc;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Registration;
import io.mpreg.api.Value;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcPlan;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.spi.FlowHost;
import io.mpreg.api.spi.Literal;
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
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.BinaryReplies;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Millis;
import io.mpreg.wire.bin.CallCodec;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.rpc.ArrivedRequests;
import io.mpreg.wire.rpc.CallWriter;
import io.mpreg.wire.rpc.EncodedDecision;
import io.mpreg.wire.rpc.ResultForm;
import io.mpreg.wire.rpc.RpcForms;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.rpc.WorkflowForms;
import io.mpreg.wire.rpc.WorkflowPositions;
import io.mpreg.wire.trace.CarriedValues;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** RPC over a connection. */
public final class RemoteRpc implements RpcClient, FlowHost, ArrivedRequests {

    private static final String CALL = "rpc.call";
    private static final Duration DEFAULT = Duration.ofSeconds(30);
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Connection connection;
    private final ValueCodec codec;
    private final UnstartedFlows flows;
    private final CallWriter requests;
    private final ResultForm results;
    private final RemoteProviders providers;

    public RemoteRpc(Connection connection, ValueCodec codec, RemoteProviders providers) {
        this.connection = connection;
        this.codec = codec;
        this.flows = new UnstartedFlows(connection.threads()::after);
        this.requests = new CallWriter(codec);
        this.results = new ResultForm(codec);
        this.providers = providers;
    }

    /** Notes the end of the client. */
    public void closed() {
        flows.reportAll();
    }

    @Override
    public ValueCodec codec() {
        return codec;
    }

    @Override
    public Runnable watchFlow(UnstartedFlows.Defined flow) {
        return flows.watch(flow);
    }

    @Override
    public Value call(String function, @Nullable Object... args) {
        return ClientFailures.await(callAsync(function, args));
    }

    @Override
    public CompletionStage<Value> callAsync(String function, @Nullable Object... args) {
        return start(
                RpcRequest.of(Command.of(CallCodec.COMMAND, function, args)),
                result -> result.result(CallCodec.COMMAND));
    }

    @Override
    public CompletionStage<Value> callWith(
            Headers headers, String function, @Nullable Object[] args) {
        return start(
                RpcRequest.of(Command.of(CallCodec.COMMAND, function, args)).headers(headers),
                result -> result.result(CallCodec.COMMAND));
    }

    @Override
    public RpcResult execute(RpcRequest request) {
        return ClientFailures.await(executeAsync(request));
    }

    @Override
    public CompletionStage<RpcResult> executeAsync(RpcRequest request) {
        return start(request, result -> result);
    }

    /** The node's timeout expires first, so that its reply can name the late command. */
    private <T> CompletionStage<T> start(RpcRequest given, Function<RpcResult, T> made) {
        RpcRequest request = Request.correlated(given);
        Duration limit = Millis.bounded(request.timeout().orElse(DEFAULT)).plus(GRACE);
        Optional<CallCodec.Call> call = requests.compact(request);
        if (call.isEmpty()) {
            return connection.ask(
                    spelled(CALL, request), limit, reply -> made.apply(results.result(reply)));
        }
        Request compact = Request.op(CALL);
        compact.compact(
                (out, id) -> CallCodec.call(out, id, call.get()),
                () -> compact.all(requests.of(request)),
                Feature.CALLS);
        return connection.ask(
                compact, limit, reply -> made.apply(read(reply, call.get().command())));
    }

    private RpcResult read(Fields reply, String command) {
        CallCodec.Result result = BinaryReplies.value(reply, CallCodec.Result.class);
        return result == null ? results.result(reply) : result.toResult(command, codec);
    }

    @Override
    public String submit(RpcRequest request) {
        return connection.await(submission(request)).text("requestId");
    }

    @Override
    public CompletionStage<String> submitAsync(RpcRequest request) {
        return connection
                .ask(submission(request), Function.identity())
                .thenApply(reply -> reply.text("requestId"));
    }

    private Request submission(RpcRequest request) {
        return spelled("rpc.submit", Request.correlated(request));
    }

    private Request spelled(String op, RpcRequest request) {
        Map<String, @Nullable Object> fields = requests.of(request);
        return Request.op(op).all(fields).withWorkflowField(() -> List.of(new Fields(fields)));
    }

    @Override
    public Optional<RpcResult> result(String requestId) {
        Fields reply = connection.await(Request.op("rpc.result").with("requestId", requestId));
        return reply.flag("found") ? Optional.of(results.result(reply)) : Optional.empty();
    }

    @Override
    public Optional<WorkflowStatus> status(String requestId) {
        return report(requestId).map(WorkflowReport::status);
    }

    @Override
    public WorkflowPage workflows(WorkflowQuery query) {
        return overview(query).page();
    }

    @Override
    public Optional<WorkflowReport> report(String requestId) {
        return connection.call(WorkflowForms.STATUS, requestId);
    }

    @Override
    public WorkflowOverview overview(WorkflowQuery query, StopCause... only) {
        WorkflowOverview found =
                connection.call(
                        WorkflowForms.LIST,
                        new WorkflowForms.Search(query, List.of(only), false, Map.of()));
        if (query.isSearch() && !connection.supports(Feature.SIGNALS)) {
            throw MpregRequestException.field(
                    "kind", "the node is too old to select by kind or time; upgrade the node");
        }
        if (only.length > 0 && found.causes().isEmpty() && !found.page().workflows().isEmpty()) {
            throw MpregRequestException.field(
                    "causes", "the node is too old to select by cause; upgrade the node");
        }
        return found;
    }

    @Override
    public WorkflowOverview find(WorkflowQuery query, Map<String, String> carried) {
        WorkflowOverview found =
                connection.call(
                        WorkflowForms.LIST,
                        new WorkflowForms.Search(query, List.of(), false, carried));
        if (!CarriedValues.areKnownTo(connection.node().version())) {
            throw MpregRequestException.field(
                    "carried", "the node is too old to select by value; upgrade the node");
        }
        return found;
    }

    @Override
    public boolean decide(String requestId, Decision decision) {
        return connection.call(
                WorkflowForms.DECIDE,
                new WorkflowForms.ForOne(requestId, EncodedDecision.of(decision, codec)));
    }

    @Override
    public DecisionTally decideAll(WorkflowQuery query, Decision decision) {
        return connection.call(
                WorkflowForms.DECIDE_ALL,
                new WorkflowForms.ForAll(query, Map.of(), EncodedDecision.of(decision, codec)));
    }

    @Override
    public boolean retry(String requestId) {
        return connection.call(WorkflowForms.RETRY, requestId);
    }

    @Override
    public boolean signal(String requestId, String signal, @Nullable Object payload) {
        return SignalIds.send(requestId, signal, id -> send(requestId, signal, payload, id));
    }

    @Override
    public boolean signal(
            String requestId, String signal, @Nullable Object payload, String signalId) {
        return send(requestId, signal, payload, Optional.of(SignalIds.checked(signalId)));
    }

    private boolean send(
            String requestId, String signal, @Nullable Object payload, Optional<String> id) {
        Request request =
                Request.of(
                        WorkflowForms.SIGNAL,
                        new WorkflowForms.Signalled(
                                requestId, signal, Literal.ofSignal(payload).encode(codec), id));
        return WorkflowForms.SIGNAL
                .reply()
                .read(connection.await(id.isPresent() ? request.withSignalId() : request));
    }

    @Override
    public boolean skip(String requestId, String command) {
        return connection.call(WorkflowForms.SKIP, new WorkflowForms.Skip(requestId, command));
    }

    @Override
    public boolean cancel(String requestId) {
        return connection.call(RpcForms.CANCEL, requestId);
    }

    @Override
    public boolean cancelArrived(String requestId) {
        return connection.call(RpcForms.CANCELLATION, new RpcForms.Cancellation(requestId, true));
    }

    @Override
    public Registration register(FunctionSpec spec, FunctionHandler handler) {
        return providers.register(spec, handler, codec);
    }

    @Override
    public List<FunctionInfo> functions(String pattern) {
        return connection.call(RpcForms.LIST, pattern);
    }

    @Override
    public RpcPlan explain(RpcRequest request) {
        RpcRequest planned = RpcRequest.of(request.commands()).priority(request.priority());
        return RpcForms.PLAN.read(connection.await(spelled("rpc.explain", planned)));
    }

    @Override
    public Optional<CommandProgress> progress(String commandId) {
        return connection.call(RpcForms.PROGRESS, commandId);
    }

    @Override
    public List<CommandProgress> active() {
        return connection.call(RpcForms.ACTIVE, Nothing.VALUE);
    }

    @Override
    public List<FunctionReport> analytics() {
        return connection.call(RpcForms.ANALYTICS, Nothing.VALUE);
    }

    @Override
    public void checkPlan(Payload plan, StepTry.Planning terms) {
        connection.call(WorkflowForms.CHECK_PLAN, new WorkflowForms.Planned(plan, terms));
    }

    @Override
    public Optional<WorkflowStages> stages(String requestId) {
        return connection.call(WorkflowForms.STAGES, requestId);
    }

    @Override
    public WorkflowPositions positions(List<String> requestIds) {
        try {
            return connection.call(WorkflowForms.POSITIONS, new WorkflowForms.Ids(requestIds));
        } catch (MpregRequestException e) {
            if (!ClientFailures.isUnknownOperation(e)) {
                throw e;
            }
            return positionsByStatus(requestIds);
        }
    }

    /* A node of 0.5.0 knows no such question, and beside it no workflow has stages. */
    private WorkflowPositions positionsByStatus(List<String> requestIds) {
        WorkflowPositions.Builder all = new WorkflowPositions.Builder();
        for (String id : new LinkedHashSet<>(requestIds)) {
            try {
                status(id)
                        .ifPresentOrElse(
                                status -> all.known(id, status.state(), 0), () -> all.unknown(id));
            } catch (MpregException e) {
                all.failed(id, e);
            }
        }
        return all.build();
    }
}
