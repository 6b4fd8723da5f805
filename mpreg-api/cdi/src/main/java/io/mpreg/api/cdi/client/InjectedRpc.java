package io.mpreg.api.cdi.client;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Payload;
import io.mpreg.api.Registration;
import io.mpreg.api.Value;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.receiver.Listeners;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.EditionOption;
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
import io.mpreg.api.spi.EarlyDeclarer;
import io.mpreg.api.spi.FlowHost;
import io.mpreg.api.spi.StartupHold;
import io.mpreg.api.spi.UnstartedFlows;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.workflow.Compensation;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.DecisionTally;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.CallCodec;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.rpc.WorkflowPositions;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.transaction.DeferredCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The RPC system of the current node. Functions survive its replacement. */
final class InjectedRpc implements RpcClient, FlowHost {

    private static final System.Logger LOG = System.getLogger(InjectedRpc.class.getName());

    private final NodeTracker node;
    private final Joining joining;
    private final Listeners listeners;
    private final CapturedValues values;
    private final StartsOnTheWay starts;

    InjectedRpc(NodeTracker node, Joining joining, Listeners listeners) {
        this.node = node;
        this.joining = joining;
        this.listeners = listeners;
        this.values = new CapturedValues(node.carriers());
        this.starts = new StartsOnTheWay(node, joining.transactions());
    }

    private RpcClient rpc() {
        return node.client().rpc();
    }

    /** Returns the RPC system once it has what the application declares for a request. */
    private RpcClient rpc(RpcRequest request) {
        RpcClient rpc = rpc();
        node.prerequisites().meetFor(request);
        return rpc;
    }

    private RpcClient rpc(String function) {
        RpcClient rpc = rpc();
        node.prerequisites().tryForFunction(function);
        return rpc;
    }

    /** Notes a request for whose end startup code may wait later. */
    private void noteStart(RpcRequest request) {
        if (node.startup().isRunning()) {
            addresses(request).forEach(node.startup()::sends);
        }
    }

    private static List<String> addresses(RpcRequest request) {
        return request.commands().stream()
                .flatMap(
                        command ->
                                Stream.concat(
                                        Stream.of(command.function()),
                                        command
                                                .compensation()
                                                .map(Compensation::function)
                                                .stream()))
                .map(StartupHold::function)
                .distinct()
                .toList();
    }

    @Override
    public ValueCodec codec() {
        return node.application().codec();
    }

    @Override
    public Runnable watchFlow(UnstartedFlows.Defined flow) {
        Runnable end = node.flows().watch(flow);
        try {
            joining.transactions().afterRollback(end);
        } catch (MpregException cannotCommit) {
            end.run();
        }
        return end;
    }

    @Override
    public void checkPlan(Payload plan, StepTry.Planning terms) {
        FlowHost.of(rpc()).checkPlan(plan, terms);
    }

    @Override
    public Optional<WorkflowStages> stages(String requestId) {
        return starts.ask(
                requestId, () -> FlowHost.of(rpc()).stages(requestId), Optional::isPresent);
    }

    @Override
    public WorkflowPositions positions(List<String> requestIds) {
        return FlowHost.of(rpc()).positions(requestIds);
    }

    @Override
    public Value call(String function, @Nullable Object... args) {
        return node.startup().isRunning()
                ? node.startup()
                        .calling(
                                List.of(StartupHold.function(function)),
                                () -> callNow(function, args))
                : callNow(function, args);
    }

    private Value callNow(String function, @Nullable Object[] args) {
        if (node.carriers().addsNothing()) {
            return rpc(function).call(function, args);
        }
        RpcRequest request = RpcRequest.of(Command.of(CallCodec.COMMAND, function, args));
        return rpc(function).execute(values.onto(request)).result(CallCodec.COMMAND);
    }

    @Override
    public CompletionStage<Value> callAsync(String function, @Nullable Object... args) {
        if (node.startup().isRunning()) {
            node.startup().sends(StartupHold.function(function));
        }
        return node.carriers().addsNothing()
                ? rpc(function).callAsync(function, args)
                : callWith(Headers.NONE, function, args);
    }

    @Override
    public CompletionStage<Value> callWith(
            Headers headers, String function, @Nullable Object[] args) {
        return FlowHost.of(rpc(function)).callWith(node.carriers().onto(headers), function, args);
    }

    @Override
    public RpcResult execute(RpcRequest given) {
        RpcRequest request = values.onto(given);
        return node.startup().isRunning()
                ? node.startup().calling(addresses(request), () -> rpc(request).execute(request))
                : rpc(request).execute(request);
    }

    @Override
    public CompletionStage<RpcResult> executeAsync(RpcRequest request) {
        noteStart(request);
        return rpc(request).executeAsync(values.onto(request));
    }

    @Override
    public String submit(RpcRequest given) {
        RpcRequest request = values.onto(given);
        noteStart(request);
        if (joining.joins(request.transactions(), request)) {
            return joining.defer(
                            request, operations -> listening(operations.call(request), request))
                    .requestId();
        }
        // Only a node that has joined can tell a repetition.
        return request.requestId().isEmpty()
                ? rpc(request).submit(request)
                : node.early()
                        .route(
                                () -> rpc(request).submit(request),
                                () ->
                                        joining.early(
                                                        operations ->
                                                                listening(
                                                                        operations.call(request),
                                                                        request))
                                                .map(DeferredOperation.Call::requestId));
    }

    /**
     * Has the node collect the events of a workflow from now on, because it gets the workflow only
     * later.
     */
    private DeferredOperation.Call listening(DeferredOperation.Call call, RpcRequest request) {
        if (DeferredCall.awaitsEvents(call)) {
            RpcClient rpc = rpc();
            try {
                String listener = rpc.submit(WorkflowFunctions.listener(request, call.id()));
                joining.transactions().afterRollback(() -> rpc.cancel(listener));
            } catch (MpregRequestException | MpregUnavailableException e) {
                // An older node must not fail the transaction, nor a joining one the deployment.
                if (e instanceof MpregUnavailableException
                        && !joining.transactions().isBeforeJoin(EarlyDeclarer.TOPICS)) {
                    throw e;
                }

                LOG.log(
                        System.Logger.Level.WARNING,
                        "workflow ''{0}'' misses the events from before it reaches the node: {1}",
                        LogText.of(call.requestId()),
                        LogText.of(e.getMessage()));
            }
        }
        return call;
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
        if (!joining.joins(Optional.empty(), payload)) {
            return id.isPresent()
                    ? rpc().signal(requestId, signal, payload, id.get())
                    : rpc().signal(requestId, signal, payload);
        }
        Signal.checkName("signal", signal);
        submit(WorkflowFunctions.carrier(requestId, signal, payload, id));
        return false;
    }

    @Override
    public CompletionStage<String> submitAsync(RpcRequest request) {
        noteStart(request);
        return joining.joins(request.transactions(), request)
                ? joining.completed(() -> submit(request))
                : joining.async(
                        EarlyDeclarer.TOPICS,
                        () -> submit(request),
                        () -> rpc(request).submitAsync(values.onto(request)));
    }

    @Override
    public Optional<RpcResult> result(String requestId) {
        return rpc().result(requestId);
    }

    @Override
    public Optional<WorkflowStatus> status(String requestId) {
        return starts.ask(requestId, () -> rpc().status(requestId), Optional::isPresent);
    }

    @Override
    public WorkflowPage workflows(WorkflowQuery query) {
        return rpc().workflows(query);
    }

    @Override
    public boolean retry(String requestId) {
        return starts.ask(requestId, () -> rpc().retry(requestId), done -> done);
    }

    @Override
    public Optional<WorkflowReport> report(String requestId) {
        return starts.ask(requestId, () -> rpc().report(requestId), Optional::isPresent);
    }

    @Override
    public WorkflowOverview overview(WorkflowQuery query, StopCause... only) {
        return rpc().overview(query, only);
    }

    @Override
    public WorkflowOverview find(WorkflowQuery query, Map<String, String> carried) {
        return FlowHost.of(rpc()).find(query, carried);
    }

    @Override
    public boolean decide(String requestId, Decision decision) {
        return starts.ask(requestId, () -> rpc().decide(requestId, decision), done -> done);
    }

    @Override
    public DecisionTally decideAll(WorkflowQuery query, Decision decision) {
        return rpc().decideAll(query, decision);
    }

    @Override
    public boolean skip(String requestId, String command) {
        return starts.ask(requestId, () -> rpc().skip(requestId, command), done -> done);
    }

    @Override
    public boolean cancel(String requestId) {
        if (!node.application().settings().edition().has(EditionOption.CANCEL_JOINS)
                || !joining.joins(Optional.empty())) {
            return starts.cancel(requestId);
        }
        if (requestId.isBlank() || requestId.length() > Fields.MAX_ID_LENGTH) {
            throw MpregRequestException.field(
                    "requestId", "it must have 1 to " + Fields.MAX_ID_LENGTH + " characters");
        }
        joining.transactions().deferCancellation(requestId);
        return true;
    }

    @Override
    public Registration register(FunctionSpec spec, FunctionHandler handler) {
        FunctionHandler clean = listeners.clean(handler);
        return new RegistrationHandle<>(
                node,
                node.register(
                        listeners.other(
                                "function " + spec.name(),
                                (client, id) -> client.rpc().register(spec, clean))));
    }

    @Override
    public List<FunctionInfo> functions(String pattern) {
        return rpc().functions(pattern);
    }

    @Override
    public RpcPlan explain(RpcRequest request) {
        return rpc().explain(request);
    }

    @Override
    public Optional<CommandProgress> progress(String commandId) {
        return rpc().progress(commandId);
    }

    @Override
    public List<CommandProgress> active() {
        return rpc().active();
    }

    @Override
    public List<FunctionReport> analytics() {
        return rpc().analytics();
    }
}
