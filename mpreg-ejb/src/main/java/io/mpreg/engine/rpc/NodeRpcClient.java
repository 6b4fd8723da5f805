package io.mpreg.engine.rpc;

import io.mpreg.api.Correlation;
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
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.durable.DurableCalls;
import io.mpreg.engine.rpc.provider.Providers;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.run.RequestFailures;
import io.mpreg.engine.rpc.run.RequestInspector;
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
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** RPC as one client of the node sees it. */
final class NodeRpcClient implements RpcClient {

    private static final String SINGLE = "call";

    private final OpenRequests requests;
    private final ClientFunctions registry;
    private final Providers providers;
    private final RequestInspector insight;
    private final Supplier<DurableCalls> durable;
    private final ClientContext context;

    NodeRpcClient(
            OpenRequests requests,
            ClientFunctions registry,
            Providers providers,
            RequestInspector insight,
            Supplier<DurableCalls> durable,
            ClientContext context) {
        this.requests = requests;
        this.registry = registry;
        this.providers = providers;
        this.insight = insight;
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
            return await(durable.get().execute(request, context), () -> {});
        }
        OpenRequest execution = requests.accept(request, context);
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
            throw RequestFailures.typed(Objects.requireNonNull(e.getCause()));
        }
    }

    @Override
    public CompletionStage<RpcResult> executeAsync(RpcRequest request) {
        return start(request, result -> result);
    }

    private <T> CompletionStage<T> start(RpcRequest request, Function<RpcResult, T> answer) {
        if (request.delivery() == Guarantee.AT_LEAST_ONCE) {
            return handed(() -> durable.get().execute(request, context), answer);
        }
        OpenRequest execution;
        try {
            execution = requests.accept(request, context);
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
        return handed(
                execution.result(),
                answer,
                execution.identity().correlationId(),
                new Answered<>(execution));
    }

    /** What the caller gets; giving it up gives the request up. */
    private static final class Answered<T> extends CompletableFuture<T> {

        private final OpenRequest execution;

        Answered(OpenRequest execution) {
            this.execution = execution;
        }

        @Override
        public boolean cancel(boolean mayInterruptIfRunning) {
            boolean first = super.cancel(mayInterruptIfRunning);
            if (first) {
                execution.cancel("the caller has cancelled the stage");
            }
            return first;
        }
    }

    private <T, R> CompletableFuture<R> handed(
            Supplier<CompletableFuture<T>> asked, Function<T, R> answer) {
        try {
            return handed(
                    asked.get(),
                    answer,
                    Correlation.current().orElse(null),
                    new CompletableFuture<>());
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Hands an answer to the caller: what it does with it runs on its own threads, and under the
     * correlation id of the request.
     */
    private <T, R> CompletableFuture<R> handed(
            CompletableFuture<T> asked,
            Function<T, R> answer,
            @Nullable String correlation,
            CompletableFuture<R> answered) {
        asked.whenComplete(
                (result, error) -> {
                    try {
                        context.callbacks()
                                .execute(
                                        () -> {
                                            Object before = Correlation.enter(correlation);
                                            try {
                                                complete(answered, answer, result, error);
                                            } finally {
                                                Correlation.leave(before);
                                            }
                                        });
                    } catch (RejectedExecutionException e) {
                        notHanded(answered, e);
                    }
                });
        return answered;
    }

    @Override
    public String submit(RpcRequest request) {
        return await(durable.get().submit(request, context, Optional.empty()), () -> {});
    }

    @Override
    public CompletionStage<String> submitAsync(RpcRequest request) {
        return handed(() -> durable.get().submit(request, context, Optional.empty()), id -> id);
    }

    @Override
    public Optional<RpcResult> result(String requestId) {
        return durable.get().result(requestId, context);
    }

    private static <T, R> void complete(
            CompletableFuture<R> answered,
            Function<T, R> answer,
            @Nullable T result,
            @Nullable Throwable error) {
        if (result == null) {
            answered.completeExceptionally(RequestFailures.typed(Objects.requireNonNull(error)));
            return;
        }
        R value;
        try {
            value = answer.apply(result);
        } catch (MpregException e) {
            answered.completeExceptionally(e);
            return;
        }
        answered.complete(value);
    }

    private static void notHanded(CompletableFuture<?> answered, Throwable error) {
        answered.completeExceptionally(
                MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        "the caller's executor takes no more work",
                        Map.of(),
                        error));
    }

    @Override
    public boolean cancel(String requestId) {
        return requests.cancel(requestId) || durable.get().cancel(requestId);
    }

    @Override
    public Registration register(FunctionSpec spec, FunctionHandler handler) {
        return registry.register(spec, handler);
    }

    @Override
    public List<FunctionInfo> functions(String pattern) {
        TopicPattern wanted = TopicPattern.of(pattern);
        return providers.functions().stream()
                .filter(info -> wanted.matches(TopicName.of(info.name())))
                .toList();
    }

    @Override
    public RpcPlan explain(RpcRequest request) {
        return requests.explain(request, context);
    }

    @Override
    public Optional<CommandProgress> progress(String commandId) {
        return insight.progress(commandId);
    }

    @Override
    public List<CommandProgress> active() {
        return insight.active();
    }

    @Override
    public List<FunctionReport> analytics() {
        return insight.functions();
    }
}
