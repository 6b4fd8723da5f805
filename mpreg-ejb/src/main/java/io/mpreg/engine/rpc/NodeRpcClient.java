package io.mpreg.engine.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.Value;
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
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.durable.DurableCalls;
import io.mpreg.engine.rpc.provider.Providers;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The RPC operations of one client of the node. */
final class NodeRpcClient implements RpcClient {

    private static final String SINGLE = "call";

    private final OpenRequests requests;
    private final ClientFunctions registry;
    private final Providers providers;

    private final Supplier<DurableCalls> durable;
    private final ClientContext context;

    NodeRpcClient(
            OpenRequests requests,
            ClientFunctions registry,
            Providers providers,
            Supplier<DurableCalls> durable,
            ClientContext context) {
        this.requests = requests;
        this.registry = registry;
        this.providers = providers;

        this.durable = durable;
        this.context = context;
    }

    @Override
    public Value call(String function, @Nullable Object... args) {
        return execute(single(function, args)).result(SINGLE);
    }

    @Override
    public CompletionStage<Value> callAsync(String function, @Nullable Object... args) {
        return start(single(function, args), result -> result.result(SINGLE));
    }

    private static RpcRequest single(String function, @Nullable Object... args) {
        return RpcRequest.of(Command.of(SINGLE, function, args));
    }

    @Override
    public RpcResult execute(RpcRequest request) {
        if (request.delivery() == Guarantee.AT_LEAST_ONCE) {
            return await(durable.get().execute(authorized(request, true), context), () -> {});
        }
        OpenRequest execution = requests.accept(authorized(request, false), context);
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

    private <T> CompletionStage<T> start(RpcRequest request, Function<RpcResult, T> answer) {
        if (request.delivery() == Guarantee.AT_LEAST_ONCE) {
            return startDurable(
                    () -> durable.get().execute(authorized(request, true), context), answer);
        }
        OpenRequest execution;
        try {
            execution = requests.accept(authorized(request, false), context);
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
        return await(
                durable.get().submit(authorized(request, true), context, Optional.empty()),
                () -> {});
    }

    @Override
    public CompletionStage<String> submitAsync(RpcRequest request) {
        return startDurable(
                () -> durable.get().submit(authorized(request, true), context, Optional.empty()),
                id -> id);
    }

    @Override
    public Optional<RpcResult> result(String requestId) {
        return durable.get().result(requestId, context);
    }

    @Override
    public boolean cancel(String requestId) {
        return requests.cancel(requestId, context.permissions())
                || durable.get().cancel(requestId, context.permissions());
    }

    @Override
    public Registration register(FunctionSpec spec, FunctionHandler handler) {
        return registry.register(spec, handler);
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
        return requests.explain(authorized(request, false), context);
    }

    @Override
    public Optional<CommandProgress> progress(String commandId) {
        return requests.progress(commandId, context.permissions());
    }

    @Override
    public List<CommandProgress> active() {
        context.permissions().authorize(Action.MONITOR, "rpc.active");
        return requests.active(context.permissions());
    }

    @Override
    public List<FunctionReport> analytics() {
        context.permissions().authorize(Action.MONITOR, "rpc.analytics");
        return requests.analytics().stream()
                .filter(report -> context.permissions().seesFunction(report.function()))
                .toList();
    }

    private RpcRequest authorized(RpcRequest request, boolean stored) {
        CallRights.authorizeCall(context.permissions(), request, stored);
        return request;
    }
}
