package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Standing;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.cluster.RequestQuery.Kind;
import io.mpreg.engine.rpc.durable.CallDraft;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.WorkflowPosition;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.RequestIdentity;
import io.mpreg.engine.rpc.spi.KnownRequest;
import io.mpreg.wire.Fields;
import io.mpreg.wire.rpc.EncodedDecision;
import io.mpreg.wire.rpc.ResultForm;
import io.mpreg.wire.rpc.RpcForms;
import io.mpreg.wire.rpc.WorkflowForms;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The requests that other nodes have accepted. A generated id leads to its node; for an id that a
 * caller chose, all nodes are asked. A request is unknown only if every node that could have it
 * says so, or is known to lack it.
 *
 * <p><b>Threads.</b> Thread-safe. Methods without a future block.
 */
public final class RemoteRequests {

    private static final long RETRY_AFTER_MS = 1_000;

    private static final String SILENT = "silent";

    private static final Set<ErrorCode> SILENCE =
            Set.of(ErrorCode.TIMED_OUT, ErrorCode.UNAVAILABLE, ErrorCode.LIMIT_REACHED);

    private final Cluster cluster;

    private final Questions questions;

    private final ReplicatedCalls replicated;
    private final CallMoves moves;
    private final Holders absent;

    /** The rule by which a start tells the absent nodes that may have an id. */
    interface Holders {
        /** Works like {@link RequestIds#mayHave}. */
        CompletableFuture<List<String>> among(Set<String> nodes, String id);
    }

    private record Answer(Member from, Fields object) {}

    RemoteRequests(Cluster cluster, ReplicatedCalls replicated, CallMoves moves, Holders absent) {
        this.absent = absent;
        this.moves = moves;
        this.replicated = replicated;

        this.cluster = cluster;
        this.questions = cluster.questions();
    }

    /** Cancels a request. It fails if the request may be on a node that is away or silent. */
    public CompletableFuture<Boolean> cancel(String requestId, ClientContext by) {
        return anywhere(new RequestQuery(Kind.CANCEL, requestId, by.caller(), RequestQuery.DONE))
                .thenApply(
                        answer ->
                                !answer.fields().isEmpty() && answer.flag(RequestQuery.DONE, true));
    }

    /** Returns the result or the state of a submitted request. It fails as {@link #cancel} does. */
    public Optional<KnownRequest> find(String requestId, ClientContext by) {
        return nonEmpty(await(anywhere(new RequestQuery(Kind.RESULT, requestId, by))))
                .map(answer -> KnownRequest.read(answer, by.codec()));
    }

    /** Yields the status of a submitted request. It fails as {@link #cancel} does. */
    public CompletableFuture<Optional<WorkflowReport>> status(String requestId, ClientContext by) {
        return anywhere(new RequestQuery(Kind.STATUS, requestId, by))
                .thenApplyAsync(
                        answer -> nonEmpty(answer).map(WorkflowForms.REPORT::read),
                        cluster.workers());
    }

    /** Yields the stages of a workflow. It fails as {@link #cancel} does. */
    public CompletableFuture<Optional<WorkflowStages>> stages(String requestId, ClientContext by) {
        return anywhere(new RequestQuery(Kind.STAGES, requestId, by))
                .thenApply(answer -> nonEmpty(answer).map(WorkflowForms.STAGES_FORM::read));
    }

    /** Yields the position of a workflow. It fails as {@link #cancel} does. */
    public CompletableFuture<Optional<WorkflowPosition>> position(
            String requestId, ClientContext by) {
        return anywhere(new RequestQuery(Kind.POSITION, requestId, by))
                .thenApply(answer -> nonEmpty(answer).map(WorkflowPosition.FORM::read));
    }

    /** Gives a workflow a decision. It fails as {@link #cancel} does. */
    public CompletableFuture<Boolean> decide(
            String requestId, EncodedDecision decision, ClientContext by) {
        return anywhere(RequestQuery.of(decision, requestId, by.caller()))
                .thenApply(answer -> answer.flag(RequestQuery.DONE));
    }

    private static Optional<Fields> nonEmpty(Fields answer) {
        return answer.fields().isEmpty() ? Optional.empty() : Optional.of(answer);
    }

    /** Yields the answer of the node that has a request; an empty one if none can have it. */
    private CompletableFuture<Fields> anywhere(RequestQuery query) {
        Standing standing = cluster.standing();
        if (standing.isCurrent()) {
            return search(query);
        }
        // Only a current node knows all nodes, and whether there are replicated requests.
        return search(query)
                .thenCompose(
                        answer ->
                                answer.fields().isEmpty()
                                        ? standing.whenCurrent()
                                                .thenCompose(current -> search(query))
                                        : CompletableFuture.completedFuture(answer));
    }

    /**
     * Asks the other nodes and the keeper of the replicated requests. A generated id is at the node
     * that it names or at the keeper, unless it has moved or a caller has reused it, so these two
     * come first.
     */
    private CompletableFuture<Fields> search(RequestQuery query) {
        Set<String> unheard = new ConcurrentSkipListSet<>(cluster.standing().away());
        List<Member> named = named(query.id());
        Supplier<CompletableFuture<Fields>> keeper = () -> replicated.query(query);
        Supplier<CompletableFuture<Fields>> rest = () -> answerOf(allBut(named), query, unheard);
        CompletableFuture<Fields> found =
                RequestIdentity.nodeOf(query.id()).isPresent()
                        ? orElse(answerOf(named, query, unheard), () -> orElse(keeper.get(), rest))
                        : orElse(rest.get(), keeper);
        return found.thenCompose(
                answer ->
                        answer.fields().isEmpty()
                                ? requireAllHeard(query, unheard).thenApply(none -> answer)
                                : CompletableFuture.completedFuture(answer));
    }

    private CompletableFuture<Fields> answerOf(
            List<Member> members, RequestQuery query, Set<String> unheard) {
        return first(members, query, unheard::add)
                .thenApply(
                        found -> found.map(Answer::object).orElseGet(() -> new Fields(Map.of())));
    }

    private static CompletableFuture<Fields> orElse(
            CompletableFuture<Fields> asked, Supplier<CompletableFuture<Fields>> next) {
        return asked.thenCompose(
                answer ->
                        answer.fields().isEmpty()
                                ? next.get()
                                : CompletableFuture.completedFuture(answer));
    }

    private CompletableFuture<Void> requireAllHeard(RequestQuery query, Set<String> unheard) {
        String requestId = query.id();
        return RequestIdentity.nodeOf(requestId)
                .map(
                        named ->
                                CompletableFuture.completedFuture(
                                        mayHaveGenerated(requestId, named, unheard)))
                .orElseGet(() -> mayHaveChosen(query, unheard))
                .thenAccept(
                        nodes -> {
                            requireNoneSilent(requestId, nodes);
                            requireNone(requestId, nodes);
                        });
    }

    /* Such a member answers or is excluded within seconds, so no operator need act. */
    private void requireNoneSilent(String requestId, List<String> holders) {
        if (!holders.isEmpty() && Collections.disjoint(holders, cluster.standing().away())) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "workflow or call '"
                            + LogText.of(requestId)
                            + "' may be on node '"
                            + String.join("' or '", holders)
                            + "', which does not answer; ask again in a few seconds",
                    Map.of(
                            "requestId",
                            requestId,
                            "node",
                            holders.get(0),
                            "retryAfterMs",
                            RETRY_AFTER_MS,
                            SILENT,
                            true));
        }
    }

    /** Returns whether a question has failed only because a member has not answered. */
    public static boolean isSilence(MpregException failure) {
        return failure.details().containsKey(SILENT);
    }

    /* No other node knows the id of a plain call, which a silent member may still be running. */
    private CompletableFuture<List<String>> mayHaveChosen(RequestQuery query, Set<String> unheard) {
        List<String> silent = new ArrayList<>(unheard);
        silent.removeAll(cluster.standing().away());
        return query.kind() == Kind.CANCEL && !silent.isEmpty()
                ? CompletableFuture.completedFuture(silent)
                : absent.among(unheard, query.id());
    }

    /* The members know only the chosen ids of a node for sure. */
    private List<String> mayHaveGenerated(String requestId, String named, Set<String> unheard) {
        if (unheard.contains(named)) {
            return List.of(named);
        }
        return moves.hasStayedAt(named, RequestIdentity.millisOf(requestId))
                ? List.of()
                : List.copyOf(unheard);
    }

    /**
     * Fails if there are silent nodes that may have a request, and it has not moved to the
     * replicas.
     */
    CompletableFuture<?> requireNoneUnlessReplicated(RequestQuery query, List<String> holders) {
        return holders.isEmpty()
                ? CompletableFuture.completedFuture(true)
                : replicated
                        .query(query)
                        .thenAccept(
                                answer ->
                                        requireNone(
                                                query.id(),
                                                answer.fields().isEmpty() ? holders : List.of()));
    }

    /** Throws if there are nodes that may have a request, and have not answered. */
    static void requireNone(String requestId, List<String> holders) {
        if (!holders.isEmpty()) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "workflow or call '"
                            + LogText.of(requestId)
                            + "' may be on node '"
                            + String.join("' or '", holders)
                            + "', which is away or does not answer; ask again when the node is back, or forget it if it is gone for good",
                    Map.of(
                            "requestId",
                            requestId,
                            "node",
                            holders.get(0),
                            "retryAfterMs",
                            RETRY_AFTER_MS));
        }
    }

    public Optional<CommandProgress> progress(String commandId, ClientContext by) {
        String requestId = commandId.substring(0, Math.max(0, commandId.lastIndexOf(':')));
        return await(atAnyNode(requestId, new RequestQuery(Kind.PROGRESS, commandId, by)))
                .map(answer -> RpcForms.COMMAND.read(answer.object));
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
        return anywhere(
                        new RequestQuery(
                                Kind.SIGNAL, signal.requestId(), by.caller(), signal.toText()))
                .thenApply(answer -> answer.flag(RequestQuery.DONE));
    }

    /**
     * Yields the state of a request, and has its end announced. It fails as {@link #cancel} does.
     */
    public CompletableFuture<Optional<WorkflowState>> watch(String requestId, ClientContext by) {
        return anywhere(new RequestQuery(Kind.WATCH, requestId, by))
                .thenApply(answer -> answer.choice("state", WorkflowState.class));
    }

    /** Yields whether a signal has to follow one that another member keeps. */
    public CompletableFuture<Boolean> keepEarlier(SentSignal signal, ClientContext by) {
        SentSignal bare =
                new SentSignal(
                        signal.id(),
                        signal.requestId(),
                        signal.name(),
                        Payload.NULL,
                        Optional.empty());
        return holderOf(
                        new RequestQuery(
                                Kind.EARLIER_SIGNAL, signal.id(), by.caller(), bare.toText()),
                        silent -> {})
                .thenApply(Optional::isPresent);
    }

    /** Yields the first other member whose answer is not empty. */
    CompletableFuture<Optional<Member>> holderOf(RequestQuery query, Consumer<String> silent) {
        return first(others(cluster.members()), query, silent)
                .thenApply(found -> found.map(Answer::from));
    }

    CompletableFuture<RpcResult> awaitAt(Member holder, CallDraft draft) {
        ClientContext by = draft.caller();
        RequestQuery query = new RequestQuery(Kind.AWAIT, draft.id(), by);
        return questions
                .ask(holder, RequestQuery.OWN.within(draft.timeout()), query)
                .thenApply(new ResultForm(by.codec())::result)
                .exceptionally(
                        failure -> {
                            MpregException known = OpenRequest.failure(failure);
                            throw known.code() == ErrorCode.TIMED_OUT
                                    ? CallDraft.late(
                                            draft.id(),
                                            draft.timeout(),
                                            "node '" + holder.node() + "' has it")
                                    : known;
                        });
    }

    /* A caller may reuse a generated id at any node, so the named node is only the first to be asked. */
    private CompletableFuture<Optional<Answer>> atAnyNode(String requestId, RequestQuery query) {
        List<Member> named = named(requestId);
        return first(named, query, node -> {})
                .thenCompose(
                        found ->
                                found.isPresent()
                                        ? CompletableFuture.completedFuture(found)
                                        : first(allBut(named), query, node -> {}));
    }

    private List<Member> named(String requestId) {
        return others(RequestIdentity.nodeOf(requestId).flatMap(cluster::member).stream().toList());
    }

    private List<Member> allBut(List<Member> asked) {
        return others(cluster.members()).stream()
                .filter(member -> !asked.contains(member))
                .toList();
    }

    /**
     * Yields the first answer that is not empty.
     *
     * @param silent takes the id of each node that does not answer
     */
    private CompletableFuture<Optional<Answer>> first(
            List<Member> members, RequestQuery query, Consumer<String> silent) {
        CompletableFuture<Optional<Answer>> found = new CompletableFuture<>();
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        for (Member member : members) {
            asked.add(
                    questions
                            .ask(member, RequestQuery.OWN, query)
                            .exceptionally(
                                    failure -> {
                                        silent.accept(member.node());
                                        return emptyIfSilent(failure);
                                    })
                            .thenAccept(
                                    object -> {
                                        if (!object.fields().isEmpty()) {
                                            found.complete(Optional.of(new Answer(member, object)));
                                        }
                                    }));
        }
        Futures.allOf(asked)
                .whenComplete(
                        (none, failure) -> {
                            if (failure == null) {
                                found.complete(Optional.empty());
                            } else {
                                found.completeExceptionally(failure);
                            }
                        });
        return found;
    }

    private static Fields emptyIfSilent(Throwable failure) {
        MpregException known = OpenRequest.failure(failure);
        if (!SILENCE.contains(known.code())) {
            throw known;
        }
        return new Fields(Map.of());
    }

    private List<Member> others(List<Member> members) {
        return members.stream().filter(member -> !member.equals(cluster.self())).toList();
    }

    /** Waits for a future that depends on other nodes. */
    public <T> T await(CompletableFuture<T> future) {
        return questions.await(future);
    }
}
