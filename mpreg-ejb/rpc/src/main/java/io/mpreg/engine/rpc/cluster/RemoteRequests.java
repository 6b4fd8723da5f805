package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.durable.CallDraft;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.engine.rpc.peer.WorkflowPosition;
import io.mpreg.engine.rpc.remote.LeaderRoute;
import io.mpreg.engine.rpc.remote.MemberQueries;
import io.mpreg.engine.rpc.remote.ReplicatedCalls;
import io.mpreg.engine.rpc.remote.RequestQuery;
import io.mpreg.engine.rpc.remote.RequestQuery.Kind;
import io.mpreg.engine.rpc.remote.StoreRoute;
import io.mpreg.engine.rpc.search.SingleStores;
import io.mpreg.engine.rpc.spi.KnownRequest;
import io.mpreg.wire.Fields;
import io.mpreg.wire.rpc.EncodedDecision;
import io.mpreg.wire.rpc.RpcForms;
import io.mpreg.wire.rpc.WorkflowForms;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The requests that are not in this node's own store. An operation on a workflow asks only the
 * leader of the replicated store while all single stores are retired, and otherwise searches these
 * too.
 *
 * <p><b>Threads.</b> Thread-safe. Methods without a future block.
 */
public final class RemoteRequests {
    private final Cluster cluster;
    private final Questions questions;
    private final MemberQueries members;
    private final ReplicatedCalls replicated;
    private final RetiredStores retired;
    private final LeaderRoute leader;
    private final SingleStores search;

    RemoteRequests(
            Cluster cluster,
            ReplicatedCalls replicated,
            RetiredStores retired,
            SingleStores search) {
        this.cluster = cluster;
        this.questions = cluster.questions();
        this.members = new MemberQueries(cluster);
        this.replicated = replicated;
        this.retired = retired;
        this.leader = new LeaderRoute(cluster, replicated);
        this.search = search;
    }

    private StoreRoute route() {
        return retired.all() ? leader : search;
    }

    private StoreRoute routeTo(String requestId) {
        return retired.lack(requestId) ? leader : search;
    }

    private CompletableFuture<Fields> ask(RequestQuery query) {
        return routeTo(query.id()).ask(query);
    }

    /** Stores a workflow with a chosen id, unless a store has it. */
    public CompletableFuture<String> submit(CallDraft draft) {
        return start(draft, () -> CompletableFuture.completedFuture(draft.id()), search::submit);
    }

    /** Works like {@link #submit}, and yields the workflow's result. */
    public CompletableFuture<RpcResult> execute(CallDraft draft) {
        return start(draft, () -> replicated.resultOf(draft), search::execute);
    }

    /* While a start waits for a leader, a node without replicas may join and get the same id. Only the search keeps the two apart. */
    private <T> CompletableFuture<T> start(
            CallDraft draft,
            Supplier<CompletableFuture<T>> ifStored,
            Function<CallDraft, CompletableFuture<T>> searching) {
        if (!retired.lack(draft.id())) {
            return searching.apply(draft);
        }
        return replicated
                .submitWhile(draft, () -> retired.lack(draft.id()))
                .thenCompose(
                        stored ->
                                stored
                                        ? ifStored.get()
                                        : CompletableFuture.completedFuture(draft)
                                                .thenComposeAsync(searching, cluster.workers()));
    }

    /** Yields the id of a kept signal once any node would find it. */
    public CompletableFuture<String> announceSignal(String id) {
        return retired.all() ? CompletableFuture.completedFuture(id) : search.announceSignal(id);
    }

    /**
     * Cancels a workflow or a plain call. It fails if the request may be on a node that is away or
     * silent.
     */
    public CompletableFuture<Boolean> cancel(String requestId, ClientContext by) {
        return cancel(requestId, by, true);
    }

    /** Works like {@link #cancel}, but need not wait to hear of a plain call. */
    public CompletableFuture<Boolean> cancelWorkflow(String requestId, ClientContext by) {
        return cancel(requestId, by, false);
    }

    private CompletableFuture<Boolean> cancel(
            String requestId, ClientContext by, boolean awaitsCalls) {
        return routeTo(requestId)
                .cancel(
                        new RequestQuery(Kind.CANCEL, requestId, by.caller(), RequestQuery.DONE),
                        awaitsCalls)
                .thenApply(
                        answer ->
                                !answer.fields().isEmpty() && answer.flag(RequestQuery.DONE, true));
    }

    /** Returns the result or the state of a submitted request. It fails as {@link #cancel} does. */
    public Optional<KnownRequest> find(String requestId, ClientContext by) {
        return nonEmpty(await(ask(new RequestQuery(Kind.RESULT, requestId, by))))
                .map(answer -> KnownRequest.read(answer, by.codec()));
    }

    /** Yields the status of a submitted request. It fails as {@link #cancel} does. */
    public CompletableFuture<Optional<WorkflowReport>> status(String requestId, ClientContext by) {
        return ask(new RequestQuery(Kind.STATUS, requestId, by))
                .thenApplyAsync(
                        answer -> nonEmpty(answer).map(WorkflowForms.REPORT::read),
                        cluster.workers());
    }

    /** Yields the stages of a workflow. It fails as {@link #cancel} does. */
    public CompletableFuture<Optional<WorkflowStages>> stages(String requestId, ClientContext by) {
        return ask(new RequestQuery(Kind.STAGES, requestId, by))
                .thenApply(answer -> nonEmpty(answer).map(WorkflowForms.STAGES_FORM::read));
    }

    /** Yields the position of a workflow. It fails as {@link #cancel} does. */
    public CompletableFuture<Optional<WorkflowPosition>> position(
            String requestId, ClientContext by) {
        return ask(new RequestQuery(Kind.POSITION, requestId, by))
                .thenApply(answer -> nonEmpty(answer).map(WorkflowPosition.FORM::read));
    }

    /** Gives a workflow a decision. It fails as {@link #cancel} does. */
    public CompletableFuture<Boolean> decide(
            String requestId, EncodedDecision decision, ClientContext by) {
        return ask(RequestQuery.of(decision, requestId, by.caller()))
                .thenApply(answer -> answer.flag(RequestQuery.DONE));
    }

    private static Optional<Fields> nonEmpty(Fields answer) {
        return answer.fields().isEmpty() ? Optional.empty() : Optional.of(answer);
    }

    public Optional<CommandProgress> progress(String commandId, ClientContext by) {
        String requestId = commandId.substring(0, Math.max(0, commandId.lastIndexOf(':')));
        return await(
                        members.atAnyNode(
                                requestId,
                                new RequestQuery(Kind.PROGRESS, commandId, by),
                                silent -> {}))
                .map(RpcForms.COMMAND::read);
    }

    /** Returns the running commands of the nodes that answer. */
    public List<CommandProgress> active(ClientContext by) {
        return await(questions.askOthers(RequestQuery.OWN, new RequestQuery(Kind.ACTIVE, "", by)))
                .stream()
                .flatMap(answer -> answer.objects("commands").stream())
                .map(RpcForms.COMMAND::read)
                .toList();
    }

    /** Yields true once a wait has a signal. It fails as {@link #cancel} does. */
    public CompletableFuture<Boolean> signal(SentSignal signal, ClientContext by) {
        return ask(new RequestQuery(Kind.SIGNAL, signal.requestId(), by.caller(), signal.toText()))
                .thenApply(answer -> answer.flag(RequestQuery.DONE));
    }

    /**
     * Yields the state of a request, and has its end announced. It fails as {@link #cancel} does.
     */
    public CompletableFuture<Optional<WorkflowState>> watch(String requestId, ClientContext by) {
        return ask(new RequestQuery(Kind.WATCH, requestId, by))
                .thenApply(answer -> answer.choice("state", WorkflowState.class));
    }

    /** Yields whether a signal has to follow one that another member keeps. */
    public CompletableFuture<Boolean> keepEarlier(SentSignal signal, ClientContext by) {
        return route().keepsEarlier(signal, by);
    }

    /** Answers {@link WorkflowPeers#keptSignal} for the other stores. */
    public CompletableFuture<Optional<String>> keptSignal(SignalAddress address, boolean strict) {
        return route().keptSignal(address, strict);
    }

    /** Answers {@link WorkflowPeers#keptEvent}. */
    public CompletableFuture<Optional<String>> keptEvent() {
        return route().keptEvent();
    }

    /** Adds the workflows of all other stores to this node's page. */
    public CompletableFuture<WorkflowOverview> list(
            WorkflowOverview own, WorkflowForms.Search query, ClientContext by) {
        return route().list(own, query, by);
    }

    /** Waits for a future that depends on other nodes. */
    public <T> T await(CompletableFuture<T> future) {
        return questions.await(future);
    }
}
