package io.mpreg.engine.rpc.run;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.api.rpc.RpcPlan;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.UserLimits;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.rpc.await.EventWaitRegistry;
import io.mpreg.engine.rpc.graph.CallArguments;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.rpc.graph.GraphBuilder;
import io.mpreg.engine.rpc.graph.SingleCallPlanner;
import io.mpreg.engine.rpc.provider.ProviderSelector;
import io.mpreg.engine.rpc.spi.CallView;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.rpc.spi.RpcHost;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The node's open requests: admission, cancellation and inspection.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class OpenRequests {

    private final RequestServices services;
    private final CallViews views = new CallViews();
    private final SingleCallPlanner singles = new SingleCallPlanner();
    private final Map<String, OpenRequest> open = new ConcurrentHashMap<>();
    private volatile String idSuffix = "";
    private volatile boolean closed;

    public OpenRequests(
            RpcHost host,
            ProviderSelector selector,
            EventWaitRegistry waits,
            ResultCache resultCache) {
        this.services =
                new RequestServices(
                        host,
                        selector,
                        new FunctionMeters(
                                host.router(), selector::isProvided, host.platform().clock()),
                        waits,
                        new RecentProgress(),
                        resultCache,
                        new CallTimeouts(host.platform().timers(), host.platform().clock()),
                        new CommandDetails(),
                        new CallerTopics(),
                        this::identify);
    }

    /** Makes generated request ids name this node from now on. */
    public void nameNodeInIds() {
        idSuffix = RequestIdentity.suffix(services.host().node().node());
    }

    /** Validates or generates the ids of a request. */
    public RequestIdentity identify(RpcRequest request, ClientContext caller) {
        return RequestIdentity.of(
                request, caller.caller().principal(), services.host().ulids(), idSuffix);
    }

    public CallerTopics callerTopics() {
        return services.callerTopics();
    }

    public ResultCache resultCache() {
        return services.resultCache();
    }

    public ProviderSelector selector() {
        return services.selector();
    }

    /** Checks a request and starts it. */
    public OpenRequest accept(RpcRequest request, ClientContext caller) {
        return begin(create(request, caller, false));
    }

    /** Starts the call that a publication without a guarantee causes. */
    public OpenRequest acceptTriggered(RpcRequest request, ClientContext caller) {
        OpenRequest call = create(request, caller, false);
        call.triggered = true;
        return begin(call);
    }

    /**
     * Makes one try of a single call from a queue. As for a step, its time begins when its function
     * does.
     */
    public CompletableFuture<QueuedTry> tryQueued(RpcRequest request, ClientContext caller) {
        SingleCall call = (SingleCall) begin(create(request, caller, true));
        return call.result().thenApply(result -> call.tried());
    }

    private OpenRequest begin(OpenRequest execution) {
        enter(execution);
        try {
            execution.begin();
        } catch (RuntimeException e) {
            ended(execution);
            throw e;
        }
        if (closed) {
            execution.cancel("the node is stopping");
        }
        return execution;
    }

    private OpenRequest create(RpcRequest given, ClientContext caller, boolean queued) {
        if (closed) {
            throw stopping();
        }
        RpcRequest request = given.deadline().isEmpty() ? given : withinDeadline(given);
        if (SingleCall.suits(request)) {
            checkTerms(request, caller);
            Command command = request.commands().get(0);
            CommandPlan plan = singles.plan(command);
            Optional<CallArguments> arguments = SingleCallPlanner.arguments(command, caller);
            if (arguments.isPresent()) {
                return new SingleCall(
                        services, caller, request, plan, arguments.get(), queued, this::ended);
            }
        }
        Graph graph = check(request, caller);
        Optional<String> field =
                graph.isSaga()
                        ? Optional.of("compensate")
                        : request.onEnd()
                                .map(any -> "onEnd")
                                .or(() -> request.kind().map(any -> "kind"))
                                .or(graph::newerField);
        if (field.isPresent()) {
            throw MpregRequestException.field(
                    field.get(),
                    "it acts only in a workflow; use submit, or the delivery AT_LEAST_ONCE");
        }
        return new GraphRequest(services, caller, request, graph, this::ended);
    }

    /**
     * Opens a submitted request for its workflow, which has its own limits.
     *
     * @param age the time since its submission
     * @param listener gets the end of each try, on the serial executor
     */
    public DrivenRequest drive(
            RpcRequest request,
            Graph graph,
            Duration age,
            ClientContext caller,
            SerialExecutor<Runnable> serial,
            BiConsumer<CommandPlan, TryEnd> listener) {
        DrivenRequest driven =
                new DrivenRequest(
                        services,
                        caller,
                        request,
                        graph,
                        age,
                        serial,
                        listener,
                        left -> open.remove(left.identity.requestId(), left));
        open.putIfAbsent(driven.identity.requestId(), driven);
        driven.begin();
        return driven;
    }

    /** Validates a request and returns its graph. */
    public Graph check(RpcRequest request, ClientContext caller) {
        if (request.delivery() != Guarantee.FIRE_AND_FORGET
                && request.delivery() != Guarantee.AT_LEAST_ONCE) {
            throw MpregRequestException.field(
                    "delivery",
                    "calls are FIRE_AND_FORGET or AT_LEAST_ONCE, not " + request.delivery());
        }
        checkTerms(request, caller);
        Graph graph = GraphBuilder.of(services.settings(), request, caller);
        ProgressTerms.of(request, caller).authorize(graph, caller);
        caller.traffic().payloadIn(graph.weight());
        return graph;
    }

    private static void checkTerms(RpcRequest request, ClientContext caller) {
        Optional<Duration> timeout = request.timeout();
        if (timeout.isPresent() && (timeout.get().isNegative() || timeout.get().isZero())) {
            throw MpregRequestException.field(
                    "timeout", "it must be positive, was " + timeout.get());
        }
        caller.gate().admitHeaders(caller.caller(), request.headers());
    }

    /**
     * Returns the request with its timeout shortened to meet its deadline.
     *
     * @throws io.mpreg.api.MpregTimeoutException {@link ErrorCode#CALL_TIMED_OUT} if the deadline
     *     has passed
     */
    public RpcRequest withinDeadline(RpcRequest request) {
        Duration time = request.timeout().orElse(services.settings().requestTimeout());
        if (request.deadline().isEmpty()) {
            return request;
        }
        Instant deadline = request.deadline().get();
        Instant now = Instant.ofEpochMilli(services.clock().millis());
        if (!deadline.isAfter(now)) {
            throw MpregException.of(
                    ErrorCode.CALL_TIMED_OUT,
                    "the request's deadline, " + deadline + ", has passed",
                    Map.of("field", "deadline"));
        }
        Duration left = Duration.between(now, deadline);
        return left.compareTo(time) < 0 ? request.timeout(left) : request;
    }

    private void enter(OpenRequest execution) {
        int limit = services.settings().maxRequests();
        if (open.size() >= limit) {
            throw MpregLimitException.of(
                    limit + " requests are open, no more are admitted (mpreg.rpc.max-requests)",
                    limit);
        }
        String id = execution.identity().requestId();
        UserLimits limits = execution.caller.permissions().limits();
        limits.acquire(UserLimits.Resource.OPEN_CALLS, limit);
        if (open.putIfAbsent(id, execution) != null) {
            limits.release(UserLimits.Resource.OPEN_CALLS);
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "a request with the id '" + id + "' is open",
                    Map.of("requestId", id));
        }
    }

    private void ended(OpenRequest execution) {
        if (open.remove(execution.identity().requestId(), execution)) {
            if (execution instanceof GraphRequest
                    && execution.commands().stream().allMatch(CommandRun::isEnded)) {
                views.finished(execution);
            }
            execution.caller.permissions().limits().release(UserLimits.Resource.OPEN_CALLS);
        }
    }

    public boolean cancel(String requestId, Permissions by) {
        OpenRequest execution = open.get(requestId);
        if (execution == null || execution.isSubmitted()) {
            return false;
        }
        CallRights.authorizeCancel(by, execution.caller.caller(), execution.request);
        execution.cancel("the request was cancelled");
        return true;
    }

    public RpcPlan explain(RpcRequest request, ClientContext caller) {
        Graph graph = GraphBuilder.of(services.settings(), request, caller);
        List<List<String>> levels =
                graph.levels().stream()
                        .map(
                                level ->
                                        level.stream()
                                                .map(i -> graph.commands().get(i).name())
                                                .toList())
                        .toList();
        Map<String, List<RpcPlan.Candidate>> candidates = new LinkedHashMap<>();
        for (CommandPlan plan : graph.commands()) {
            candidates.put(
                    plan.name(),
                    services.selector().candidates(plan.requirements(), request.priority()));
        }
        return new RpcPlan(levels, candidates);
    }

    /** Refuses new requests and cancels the open ones. */
    public void close() {
        closed = true;
        open.values().forEach(execution -> execution.cancel("the node is stopping"));
    }

    public boolean isClosed() {
        return closed;
    }

    public static MpregException stopping() {
        return MpregException.of(ErrorCode.UNAVAILABLE, "RPC of this node is stopping");
    }

    /** Describes the open requests, and then the last finished graphs, whose ids pass a test. */
    public Stream<CallView> views(Predicate<String> ids) {
        return Stream.concat(
                open.values().stream()
                        .filter(request -> ids.test(request.identity.requestId()))
                        .map(CallViews::of),
                views.last().stream().filter(view -> ids.test(view.id())));
    }

    /** Reports the metrics of each function. */
    public void report(MetricSink out) {
        services.meters().export(out);
    }

    /** Returns a snapshot of each running command. */
    public List<CommandProgress> active(Permissions reader) {
        long now = services.clock().nanos();
        return open.values().stream()
                .flatMap(
                        request ->
                                request.calls().stream().filter(run -> sees(reader, request, run)))
                .filter(CommandRun::isRunning)
                .map(run -> run.progress(now))
                .toList();
    }

    /** Returns the progress of a command that is running or ended recently. */
    public Optional<CommandProgress> progress(String commandId, Permissions reader) {
        int colon = commandId.lastIndexOf(':');
        OpenRequest request = colon < 0 ? null : open.get(commandId.substring(0, colon));
        if (request != null) {
            String name = commandId.substring(colon + 1);
            for (CommandRun run : request.calls()) {
                if (run.plan().name().equals(name)
                        && sees(reader, request, run)
                        && (run.isRunning() || run.isEnded())) {
                    return Optional.of(run.progress(services.clock().nanos()));
                }
            }
        }
        return services.recent().of(commandId, reader);
    }

    /** Returns the statistics of each function, highest total time first. */
    public List<FunctionReport> analytics() {
        return services.meters().report();
    }

    private static boolean sees(Permissions reader, OpenRequest request, CommandRun run) {
        return reader.seesCall(
                request.caller.caller().owner(), run.plan().requirements().function());
    }

    /** Reports the commands that have not ended. */
    public void activities(Consumer<Activity> sink) {
        long millis = services.clock().millis();
        long nanos = services.clock().nanos();
        for (OpenRequest request : open.values()) {
            for (CommandRun run : request.commands()) {
                if (!run.isEnded()) {
                    long start = run.isRunning() ? run.startedAt() : request.acceptedAt;
                    sink.accept(
                            new Activity(
                                    request.identity.requestId(),
                                    request.identity.correlationId(),
                                    "call",
                                    run.plan().requirements().function(),
                                    millis - TimeUnit.NANOSECONDS.toMillis(nanos - start),
                                    request.caller.caller().owner()));
                }
            }
        }
    }
}
