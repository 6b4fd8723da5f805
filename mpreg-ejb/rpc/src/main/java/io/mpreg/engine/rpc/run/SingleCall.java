package io.mpreg.engine.rpc.run;

import io.mpreg.api.Guarantee;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.graph.CallArguments;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request of one command without dependencies or reporting options. Most requests are single
 * calls, so they skip the graph and its serial executor.
 */
final class SingleCall extends OpenRequest {

    private final CommandRun run;
    private final CallArguments arguments;
    private final long weight;
    private final boolean queued;

    /** Null unless the arguments are large enough to be accounted for. */
    private final @Nullable RequestMemory memory;

    SingleCall(
            RequestServices services,
            ClientContext caller,
            RpcRequest request,
            CommandPlan plan,
            CallArguments arguments,
            boolean queued,
            Consumer<OpenRequest> onEnd) {
        super(services, caller, request, onEnd);
        this.arguments = arguments;
        this.queued = queued;
        this.weight = arguments.weight();
        caller.traffic().payloadIn(weight);
        this.memory =
                weight < RequestMemory.MIN_BYTES
                        ? null
                        : new RequestMemory(services.host().requestMemory());
        this.run = new CommandRun(this, plan, null);
    }

    /**
     * Returns whether a request can be a single call, provided that its arguments have no
     * references.
     */
    static boolean suits(RpcRequest request) {
        return request.commands().size() == 1
                && request.commands().get(0).isPlain()
                && request.onEnd().isEmpty()
                && request.kind().isEmpty()
                && request.delivery() == Guarantee.FIRE_AND_FORGET
                && !request.intermediate()
                && !request.summary()
                && !request.progress()
                && !request.cacheable();
    }

    @Override
    void begin() {
        if (memory != null) {
            memory.reserve(weight, services.host().memory());
        }
        try {
            events.requestStarted(1);
            run.start(arguments, acceptedAt);
        } catch (RuntimeException e) {
            abort(e);
        }
    }

    @Override
    public void cancel(String reason) {
        run.end(new CommandEnd.Cancelled(reason));
    }

    @Override
    boolean isQueued() {
        return queued;
    }

    @Override
    boolean isSubmitted() {
        return queued;
    }

    @Override
    long deadline(long now) {
        return queued ? now + timeout.toNanos() : super.deadline(now);
    }

    /** Returns the end of the call, once it has its result. */
    QueuedTry tried() {
        return new QueuedTry(
                Objects.requireNonNull(run.outcome()),
                run.wasLost(),
                run.isRetried(),
                run.thrown());
    }

    @Override
    List<CommandRun> commands() {
        return List.of(run);
    }

    @Override
    void post(Runnable task) {
        try {
            services.host().platform().workers().execute(task);
        } catch (RejectedExecutionException e) {
            // The node is stopping, but the request still has to end.
            task.run();
        }
    }

    @Override
    void commandEnded(CommandRun ended, CommandEnd outcome) {
        String name = ended.plan().name();
        CommandOutcome reported = ended.report();
        complete(
                new RpcResult(
                        identity.requestId(),
                        identity.correlationId(),
                        reported.value().isPresent()
                                ? Map.of(name, reported.value().get())
                                : Map.of(),
                        Map.of(name, reported),
                        outcome.succeeded() ? 100 : 0,
                        List.of(),
                        Optional.empty()),
                ended.endedAt());
    }

    @Override
    void release() {
        if (memory != null) {
            memory.close();
        }
    }
}
