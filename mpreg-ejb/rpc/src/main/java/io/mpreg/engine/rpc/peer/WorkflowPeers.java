package io.mpreg.engine.rpc.peer;

import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.cluster.spi.Belonging;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.provider.LateValues;
import io.mpreg.engine.rpc.provider.StepQuery;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * The providers and workflows of the whole cluster, as a workflow needs them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface WorkflowPeers {
    /**
     * Yields a node whose provider still has a try with an idempotency key. It fails unless all
     * members answer.
     */
    CompletableFuture<Optional<String>> stillRuns(StepQuery step);

    /** Yields the value of a try that has ended too late, by its {@link LateValues#key}. */
    CompletableFuture<Optional<LateValues.Found>> lateValue(String key);

    /** Yields true once a wait has the signal, and false if it comes too early. */
    CompletableFuture<Boolean> deliver(SentSignal signal, ClientContext by);

    /** Cancels a request unless it has ended, and yields false if it is unknown. */
    CompletableFuture<Boolean> cancel(String requestId, ClientContext by);

    /**
     * Hurries the kept signals of an address. Yields empty if there are none, or else where one may
     * be.
     *
     * @param strict whether a missing node may have got one since the members last heard of it
     */
    CompletableFuture<Optional<String>> keptSignal(SignalAddress address, boolean strict);

    Belonging belonging();

    /** Works like {@link #watch} for an end that will be stored as a fact. */
    CompletableFuture<Optional<WorkflowState>> watchAhead(String requestId, ClientContext by);

    /**
     * Yields empty unless a missing node may have the only copy of a confirmed event, or else that
     * node with the remedy.
     */
    CompletableFuture<Optional<String>> keptEvent();

    /**
     * Returns the stamp of the review of ids that this node owes since it was forgotten; 0 for
     * none.
     */
    long idReview();

    /** Stores a signal as a dead letter. */
    CompletableFuture<?> bury(SentSignal signal, String reason);

    /** Yields the state of a workflow, whose end is then announced; empty if it is unknown. */
    CompletableFuture<Optional<WorkflowState>> watch(String requestId, ClientContext by);

    /** Tells all nodes that a workflow has begun or ended. It may get lost. */
    void announce(String requestId);

    /** Returns false while the cluster may have a node that cannot read the facts of stages. */
    boolean runsStages();

    /**
     * Yields the position of a workflow; empty if it is unknown, or unless the cluster {@link
     * #runsStages}.
     */
    CompletableFuture<Optional<WorkflowPosition>> position(String requestId, ClientContext by);

    /** Yields the report on a workflow; empty if it is unknown. */
    CompletableFuture<Optional<WorkflowReport>> report(String requestId, ClientContext by);

    /** Stores a child, unless it is stored already. */
    CompletableFuture<?> submitChild(
            RpcRequest request, UnaryOperator<StoredCall> asChild, ClientContext by);

    /** Returns whether the node has no cluster, so that no announcement gets lost. */
    boolean isAlone();
}
