package io.mpreg.api.cdi.fake;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Registration;
import io.mpreg.api.Value;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** The functions of a {@link MemoryNode}. */
public final class MemoryRpc {

    private final MemoryNode node;
    private final Map<String, Registered> functions = new ConcurrentHashMap<>();

    MemoryRpc(MemoryNode node) {
        this.node = node;
    }

    Object client(ValueCodec codec, Executor context) {
        return new Client(codec, context);
    }

    public FunctionSpec spec(String function) {
        return functions.get(function).spec();
    }

    /** Calls a function with encoded arguments, as a remote caller does. */
    public Value call(String function, ValueCodec codec, List<?> args, Map<String, ?> kwargs) {
        Registered registered = functions.get(function);
        if (registered == null) {
            throw MpregException.of(ErrorCode.UNKNOWN_FUNCTION, "nobody provides " + function);
        }
        CompletableFuture<Object> result = new CompletableFuture<>();
        RpcContext invocation =
                Partial.of(
                        RpcContext.class,
                        new Context(
                                function,
                                args.stream().map(a -> registered.value(codec.encode(a))).toList(),
                                kwargs.entrySet().stream()
                                        .collect(
                                                Collectors.toMap(
                                                        Map.Entry::getKey,
                                                        e ->
                                                                registered.value(
                                                                        codec.encode(
                                                                                e.getValue()))))));
        registered.context().execute(() -> run(registered, invocation, result));
        return new Value(codec.encode(result.join()), codec);
    }

    private static void run(
            Registered registered, RpcContext invocation, CompletableFuture<Object> result) {
        try {
            Object value = registered.handler().invoke(invocation);
            if (value instanceof CompletionStage<?> stage) {
                result.complete(stage.toCompletableFuture().join());
            } else {
                result.complete(value);
            }
        } catch (Exception e) {
            result.completeExceptionally(e);
        }
    }

    private record Registered(
            FunctionSpec spec, FunctionHandler handler, ValueCodec codec, Executor context) {
        Value value(io.mpreg.api.Payload payload) {
            return new Value(payload, codec);
        }
    }

    /** The context methods that the tests need. */
    private record Context(String function, List<Value> args, Map<String, Value> kwargs) {
        @SuppressWarnings("UnusedMethod") // called by reflection through Partial
        String requestId() {
            return "request";
        }
    }

    /** The client methods that the tests need. */
    @SuppressWarnings("UnusedMethod") // called by reflection through Partial
    private final class Client {
        private final ValueCodec codec;
        private final Executor context;

        Client(ValueCodec codec, Executor context) {
            this.codec = codec;
            this.context = context;
        }

        Value call(String function, Object... args) {
            return MemoryRpc.this.call(function, codec, List.of(args), Map.of());
        }

        RpcResult execute(RpcRequest request) {
            return executeAsync(request).toCompletableFuture().join();
        }

        CompletionStage<RpcResult> executeAsync(RpcRequest request) {
            Command command = request.commands().get(0);
            CommandOutcome outcome;
            try {
                Value value =
                        MemoryRpc.this.call(
                                command.function(), codec, command.args(), command.kwargs());
                outcome = outcome(CommandStatus.SUCCEEDED, Optional.of(value), Optional.empty());
            } catch (MpregException e) {
                outcome = failed(e.code(), e.getMessage());
            } catch (RuntimeException e) {
                outcome =
                        failed(
                                ErrorCode.EXECUTION_FAILED,
                                String.valueOf(e.getCause().getMessage()));
            }
            return CompletableFuture.completedFuture(
                    new RpcResult(
                            "r",
                            "c",
                            Map.of(),
                            Map.of(command.name(), outcome),
                            100,
                            List.of(),
                            Optional.empty()));
        }

        private CommandOutcome failed(ErrorCode code, String message) {
            return outcome(
                    CommandStatus.FAILED,
                    Optional.empty(),
                    Optional.of(new CommandOutcome.Error(code.id(), message)));
        }

        private CommandOutcome outcome(
                CommandStatus status, Optional<Value> value, Optional<CommandOutcome.Error> error) {
            return new CommandOutcome(status, value, error, Optional.empty(), 0, "n", 1, 0, 0);
        }

        Registration register(FunctionSpec spec, FunctionHandler handler) {
            Registered registered = new Registered(spec, handler, codec, context);
            if (functions.putIfAbsent(spec.name(), registered) != null) {
                throw MpregRequestException.of(ErrorCode.CONFLICT, spec.name() + " is there");
            }
            node.add("function " + spec.name());
            return new Registration() {
                @Override
                public String id() {
                    return spec.name();
                }

                @Override
                public void close() {
                    node.remove("function " + spec.name());
                    functions.remove(spec.name(), registered);
                }
            };
        }
    }
}
