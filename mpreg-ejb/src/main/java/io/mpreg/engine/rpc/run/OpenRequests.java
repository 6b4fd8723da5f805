package io.mpreg.engine.rpc.run;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcPlan;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.graph.CallArguments;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.rpc.graph.GraphBuilder;
import io.mpreg.engine.rpc.graph.SingleCallPlanner;
import io.mpreg.engine.rpc.spi.RpcSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The requests that are open.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class OpenRequests {

    private final RequestServices services;
    private final SingleCallPlanner singles = new SingleCallPlanner();
    private final Map<String, OpenRequest> open = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public OpenRequests(RequestServices services) {
        this.services = services;
    }

    /** Checks a request and starts it. */
    public OpenRequest accept(RpcRequest request, ClientContext caller) {
        if (closed) {
            throw stopping();
        }
        OpenRequest execution = running(request, caller);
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

    private OpenRequest running(RpcRequest given, ClientContext caller) {
        RpcRequest request = given.deadline().isEmpty() ? given : withinDeadline(given);
        if (SingleCall.suits(request)) {
            checkTimes(request);
            Command command = request.commands().get(0);
            CommandPlan step = singles.plan(command);
            Optional<CallArguments> arguments = SingleCallPlanner.arguments(command, caller);
            if (arguments.isPresent()) {
                return new SingleCall(
                        services,
                        caller,
                        RequestIdentity.of(
                                request, caller.caller().principal(), services.host().ulids()),
                        request,
                        step,
                        arguments.get(),
                        this::ended);
            }
        }
        Graph graph = check(request, caller);
        RequestIdentity identity =
                RequestIdentity.of(request, caller.caller().principal(), services.host().ulids());
        return new GraphRequest(services, caller, identity, request, graph, this::ended);
    }

    /** The graph of a request; refuses what cannot be run. */
    public Graph check(RpcRequest request, ClientContext caller) {
        if (request.delivery() != Guarantee.FIRE_AND_FORGET
                && request.delivery() != Guarantee.AT_LEAST_ONCE) {
            throw MpregRequestException.field(
                    "delivery",
                    "calls are FIRE_AND_FORGET or AT_LEAST_ONCE, not " + request.delivery());
        }
        checkTimes(request);
        return GraphBuilder.of(services.settings(), request.commands(), caller);
    }

    private static void checkTimes(RpcRequest request) {
        Optional<Duration> timeout = request.timeout();
        if (timeout.isPresent() && (timeout.get().isNegative() || timeout.get().isZero())) {
            throw MpregRequestException.field(
                    "timeout", "it must be positive, was " + timeout.get());
        }
    }

    /**
     * A request with the time that its deadline leaves it.
     *
     * @throws io.mpreg.api.MpregTimeoutException {@link ErrorCode#CALL_TIMED_OUT} if it leaves none
     */
    public RpcRequest withinDeadline(RpcRequest request) {
        Duration time = request.timeout().orElse(settings().requestTimeout());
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

    public RpcSettings settings() {
        return services.settings();
    }

    private void enter(OpenRequest execution) {
        int limit = services.settings().maxRequests();
        if (open.size() >= limit) {
            throw MpregLimitException.of(
                    limit + " requests are open, no more are admitted (mpreg.rpc.max-requests)",
                    limit);
        }
        String id = execution.identity().requestId();
        if (open.putIfAbsent(id, execution) != null) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "a request with the id '" + id + "' is open",
                    Map.of("requestId", id));
        }
    }

    private void ended(OpenRequest execution) {
        open.remove(execution.identity().requestId(), execution);
    }

    public boolean cancel(String requestId) {
        OpenRequest execution = open.get(requestId);
        if (execution == null) {
            return false;
        }
        execution.cancel("the request was cancelled");
        return true;
    }

    public RpcPlan explain(RpcRequest request, ClientContext caller) {
        Graph graph = GraphBuilder.of(services.settings(), request.commands(), caller);
        List<List<String>> levels =
                graph.levels().stream()
                        .map(
                                level ->
                                        level.stream()
                                                .map(i -> graph.commands().get(i).name())
                                                .toList())
                        .toList();
        Map<String, List<RpcPlan.Candidate>> candidates = new LinkedHashMap<>();
        for (CommandPlan step : graph.commands()) {
            candidates.put(step.name(), services.selector().candidates(step.requirements()));
        }
        return new RpcPlan(levels, candidates);
    }

    /** The open request with that id. */
    Optional<OpenRequest> open(String requestId) {
        return Optional.ofNullable(open.get(requestId));
    }

    public Collection<OpenRequest> open() {
        return open.values();
    }

    /** Takes nothing any more and cancels what is open. */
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
}
