package io.mpreg.api.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.Value;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.DecisionTally;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The client that calls functions, runs graphs of calls, and provides functions.
 *
 * <pre>{@code
 * double price = mpreg.rpc().call("prices.total", 17).as(Double.class);
 *
 * mpreg.rpc().register(FunctionSpec.named("prices.total"),
 *         context -> total(context.arg(0, Integer.class)));
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe. Functions run on threads of the server or the remote client, in
 * the context of the client that registered them. Actions that depend on a returned stage run in
 * the context of the calling client. A function that waits for another call blocks its thread;
 * return the stage instead.
 *
 * <p><b>Transactions.</b> The caller's transaction is not propagated, and a rollback does not undo
 * a call. With {@link io.mpreg.api.jta.TransactionMode#JOIN}, {@link #submit}, {@link #signal} and,
 * from edition 0.6, {@link #cancel} on an injected client take effect with the caller's commit. Its
 * other operations on one workflow wait briefly for a committed start that is still in the outbox.
 *
 * <p><b>Failure.</b> An invalid graph fails the request with {@link
 * io.mpreg.api.ErrorCode#BAD_GRAPH} before anything runs. A failed command does not fail the
 * request: see {@link RpcResult#outcomes()}.
 *
 * @since 0.1
 */
public interface RpcClient {

    /**
     * Calls one function and waits for its value.
     *
     * @throws io.mpreg.api.MpregException with the command's code if it does not succeed
     */
    Value call(String function, @Nullable Object... args);

    /** Calls one function without waiting; the stage fails if the function does not succeed. */
    CompletionStage<Value> callAsync(String function, @Nullable Object... args);

    /** Runs a graph of calls and waits until every command has an outcome. */
    RpcResult execute(RpcRequest request);

    /** Runs a graph of calls without waiting. */
    CompletionStage<RpcResult> executeAsync(RpcRequest request);

    /**
     * Submits a durable request, which outlives this client and restarts of the node, without
     * waiting for its result.
     *
     * <p>The request is on stable storage when this method returns. The outcome of each command is
     * stored, and after any failure the request goes on with the commands that have none. So each
     * function runs at least once, with the same {@link RpcContext#idempotencyKey}. The request
     * waits for functions that have no provider yet. {@link #result} returns the outcome.
     * Submitting a request again under the same id does not run it again.
     *
     * <p>With the delivery {@link io.mpreg.api.Guarantee#AT_LEAST_ONCE}, {@link #execute} and
     * {@link #executeAsync} do the same and wait for the result.
     *
     * @return the request's id
     * @throws io.mpreg.api.MpregLimitException if too many requests wait already
     * @throws io.mpreg.api.MpregRequestException {@link io.mpreg.api.ErrorCode#CONFLICT} if a
     *     different request was submitted under that id
     */
    String submit(RpcRequest request);

    /** Submits a durable request without blocking. The stage completes with the request's id. */
    CompletionStage<String> submitAsync(RpcRequest request);

    /**
     * Returns the result of a request that was {@linkplain #submit submitted} or executed with
     * {@link io.mpreg.api.Guarantee#AT_LEAST_ONCE}. The node keeps results for a configurable time.
     *
     * @return empty if the request is unfinished or unknown, or its result has expired
     * @throws io.mpreg.api.MpregUnavailableException if it may be on a node that is away
     */
    Optional<RpcResult> result(String requestId);

    /**
     * Returns the state of a submitted request and of each of its commands.
     *
     * @return empty if the request is unknown, or its result has expired
     * @throws io.mpreg.api.MpregUnavailableException if it may be on a node that is away
     */
    default Optional<WorkflowStatus> status(String requestId) {
        throw withoutWorkflows();
    }

    /** Lists the submitted requests of the cluster that the caller may see, open and ended. */
    default WorkflowPage workflows(WorkflowQuery query) {
        throw withoutWorkflows();
    }

    /**
     * Ends the pauses of a submitted request: calls that wait for their next try are made now.
     *
     * @return false if the request is not open, or has no such call
     * @throws io.mpreg.api.MpregUnavailableException if it may be on a node that is away
     */
    default boolean retry(String requestId) {
        throw withoutWorkflows();
    }

    /**
     * Lets a submitted request go on without a call. A command that waits counts as succeeded with
     * the value null, and is not compensated. While the request compensates, the command's
     * compensation is given up.
     *
     * @return false if the request is not open
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#CONFLICT} if the call runs, has
     *     ended, or is not yet due, or if its provider has recorded its outcome
     * @throws io.mpreg.api.MpregUnavailableException if it may be on a node that is away
     */
    default boolean skip(String requestId, String command) {
        throw withoutWorkflows();
    }

    /**
     * Returns the {@linkplain #status status} of a workflow with its cause, the steps that stay
     * done or wait for a verdict, and the reason why it is stuck.
     *
     * @since 0.5
     */
    default Optional<WorkflowReport> report(String requestId) {
        throw withoutDecisions();
    }

    /**
     * Lists {@linkplain #workflows workflows} with the causes of those that do not succeed.
     *
     * @param only the causes to list; none for all workflows
     * @since 0.5
     */
    default WorkflowOverview overview(WorkflowQuery query, StopCause... only) {
        throw withoutDecisions();
    }

    /**
     * Gives a workflow an operator's decision, and returns when that is stored. A repetition is
     * harmless. It needs the right to cancel the workflow. A value or an edit also needs the right
     * to call each function that it can still reach.
     *
     * @return false if the workflow is not open, or has nothing to try now
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#CONFLICT} while a try of the step
     *     runs, after it has ended otherwise, or if its row in the database cannot be read or
     *     contradicts a verdict; {@link ErrorCode#BAD_REQUEST} for a value or arguments that do not
     *     fit
     * @throws io.mpreg.api.MpregUnavailableException if it may be on a node that is away
     * @since 0.5
     */
    default boolean decide(String requestId, Decision decision) {
        throw withoutDecisions();
    }

    /**
     * Gives one {@linkplain #decide decision} to at most one page of the open workflows that a
     * query selects, on all nodes. Repeat it with the tally's cursor for the rest.
     *
     * @param query it must name a kind
     * @since 0.5
     */
    default DecisionTally decideAll(WorkflowQuery query, Decision decision) {
        throw withoutDecisions();
    }

    private static MpregException withoutDecisions() {
        return MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this client's node has no reports and decisions for workflows; upgrade the node");
    }

    /**
     * Ends one wait of a workflow for a {@linkplain Ref#signal signal}, and returns when that is
     * stored. A signal that precedes its workflow is kept for a day, or the time in {@code
     * mpreg.rpc.durable-time}, and then becomes a dead letter of the queue {@code unroutable}. In a
     * transaction it takes effect with the commit, and a refusal makes it such a dead letter.
     *
     * <p>From edition 0.5, a signal on the thread of a consumer, subscriber, function or step has
     * an id that comes from its message. A repeated call then repeats its signals, provided that it
     * sends those of one workflow and name in the same order.
     *
     * @return true if a wait has taken it; false if it is kept
     * @throws MpregException {@link ErrorCode#CONFLICT} if the workflow has ended or has no open
     *     wait for it
     * @since 0.4
     */
    default boolean signal(String requestId, String signal, @Nullable Object payload) {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST, "this client's node has no signals; upgrade the node");
    }

    /**
     * Sends a signal that is safe to repeat. If the workflow has taken one with this name and id,
     * the repetition succeeds and does nothing, whatever its payload, and also after the workflow's
     * end.
     *
     * @param signalId 1 to 256 characters, such as the id of a payment
     * @return true if a wait has taken it, now or earlier; false if it is kept
     * @since 0.5
     */
    default boolean signal(
            String requestId, String signal, @Nullable Object payload, String signalId) {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this client's node has no ids of signals; upgrade the node");
    }

    private static MpregException withoutWorkflows() {
        return MpregException.of(
                ErrorCode.BAD_REQUEST, "this client's node has no workflows; upgrade the node");
    }

    /**
     * Cancels a running request, on any node of the cluster. A submitted one lets the running
     * commands with a compensation end, and then undoes all that have succeeded.
     *
     * <p>From edition 0.6, a cancellation in a joined transaction takes effect with the commit. If
     * its workflow is unknown then, it is kept for a day, or the time in {@code
     * mpreg.rpc.durable-time}. If the caller may not cancel that workflow, it becomes a dead letter
     * of the queue {@code unroutable}. In every edition, an injected client also cancels a workflow
     * whose start is in the caller's transaction or in the application's outbox.
     *
     * @return false if there is none with that id, or it has ended; true if it is cancelled, or the
     *     cancellation waits for the commit or the start
     * @throws io.mpreg.api.MpregUnavailableException if it may be on a node that is away
     */
    boolean cancel(String requestId);

    /**
     * Provides a function until the registration is closed. All nodes of the cluster can call it
     * when this returns.
     *
     * @throws io.mpreg.api.MpregRequestException {@link io.mpreg.api.ErrorCode#CONFLICT} if this
     *     client provides the same version already, or the function's name goes with another id
     * @throws io.mpreg.api.MpregAccessException {@link io.mpreg.api.ErrorCode#FORBIDDEN} for a name
     *     below {@code mpreg.}, where only the node provides functions
     */
    Registration register(FunctionSpec spec, FunctionHandler handler);

    /** Returns the functions whose names match a topic pattern; {@code #} for all. */
    List<FunctionInfo> functions(String pattern);

    /** Returns the plan of a request without running it. */
    RpcPlan explain(RpcRequest request);

    /**
     * Returns the progress of a command. The node knows running commands, and recently finished
     * ones whose request published its progress.
     *
     * <p>For notifications, subscribe to {@code mpreg.rpc.command.*.progress} and its sibling
     * topics.
     *
     * @param commandId {@code requestId:command}
     */
    Optional<CommandProgress> progress(String commandId);

    /** Returns the running commands of all nodes. */
    List<CommandProgress> active();

    /** Returns the call statistics of each function, by descending total time. */
    List<FunctionReport> analytics();
}
