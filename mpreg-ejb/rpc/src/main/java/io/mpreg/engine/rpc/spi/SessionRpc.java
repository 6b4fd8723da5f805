package io.mpreg.engine.rpc.spi;

import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.Ulid;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.spi.FlowHost;
import io.mpreg.api.workflow.DecisionTally;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.wire.rpc.ArrivedRequests;
import io.mpreg.wire.rpc.WorkflowForms;
import io.mpreg.wire.rpc.WorkflowPositions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The forms of RPC operations that sessions need. Most do not wait for other nodes. */
public interface SessionRpc extends RpcClient, ArrivedRequests, FlowHost {

    /**
     * Registers a function; other nodes can call it once {@link #announced} completes.
     *
     * @param revoked gets the denial if a change of the rules withdraws the function, which returns
     *     with its right
     */
    Registration registerHere(
            FunctionSpec spec,
            ProviderOptions options,
            FunctionHandler handler,
            Consumer<MpregException> revoked);

    /**
     * Returns a future that completes when all nodes know the registrations so far. It never fails.
     */
    CompletableFuture<?> announced();

    /**
     * The result of a request.
     *
     * @param unreadable whether a function has not run because the arguments do not fit it
     */
    record Answer(RpcResult result, boolean unreadable) {}

    /** Starts a request that is not stored. Cancelling the future cancels it. */
    CompletableFuture<Answer> ask(RpcRequest request);

    /** Returns whether a function is provided, but only for other applications. */
    boolean isPrivateToOthers(String function);

    /** Yields what {@link #cancel} returns. It waits for a start that is on its way. */
    CompletableFuture<Boolean> cancelAsync(String requestId);

    /** Yields what {@link #cancelArrived} returns. */
    CompletableFuture<Boolean> cancelArrivedAsync(String requestId);

    /**
     * Returns the result or the state of a submitted request; empty if it is unknown. It blocks.
     */
    Optional<KnownRequest> find(String requestId);

    /** Yields what {@link #status} returns. It may read storage. */
    default CompletableFuture<Optional<WorkflowStatus>> statusAsync(String requestId) {
        return reportAsync(requestId).thenApply(known -> known.map(WorkflowReport::status));
    }

    /** Yields what {@link #report} returns. It may read storage. */
    CompletableFuture<Optional<WorkflowReport>> reportAsync(String requestId);

    /** Works like {@link #stages} without blocking. */
    CompletableFuture<Optional<WorkflowStages>> stagesAsync(String requestId);

    /** Works like {@link #positions} without blocking. */
    CompletableFuture<WorkflowPositions> positionsAsync(List<String> requestIds);

    /** Returns a page of workflows. It blocks. */
    WorkflowOverview search(WorkflowForms.Search search);

    /** Yields the carried values of a workflow; none if it is unknown. */
    CompletableFuture<Map<String, String>> carriedAsync(String requestId);

    /** Yields what {@link #decide} returns. It may read storage. */
    CompletableFuture<Boolean> decideAsync(WorkflowForms.ForOne request);

    /** Yields what {@link #decideAll} returns. It may read storage. */
    CompletableFuture<DecisionTally> decideAllAsync(WorkflowForms.ForAll request);

    /** Yields what {@link #retry} returns. It may read storage. */
    CompletableFuture<Boolean> retryAsync(String requestId);

    /** Yields what {@link #skip} returns. It may read storage. */
    CompletableFuture<Boolean> skipAsync(String requestId, String command);

    /** Sends a signal without blocking. */
    CompletableFuture<Boolean> signalAsync(
            String requestId, String signal, @Nullable Object payload, Optional<String> signalId);

    /**
     * Submits the request of a transaction's operation, with the events that its listener has
     * collected.
     */
    void submit(RpcRequest request, Ulid operation);
}
