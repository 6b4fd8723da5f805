package io.mpreg.engine.rpc.search;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Standing;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.durable.CallDraft;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.remote.MemberQueries;
import io.mpreg.engine.rpc.remote.MemberQueries.Answer;
import io.mpreg.engine.rpc.remote.ReplicatedCalls;
import io.mpreg.engine.rpc.remote.RequestQuery;
import io.mpreg.engine.rpc.remote.RequestQuery.Kind;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.RequestIdentity;
import io.mpreg.wire.Fields;
import io.mpreg.wire.rpc.ResultForm;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The search for a request in all stores. A generated id leads to its node; for an id that a caller
 * chose, all nodes are asked. A request is unknown only if every node that could have it says so,
 * or is known to lack it.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
final class RequestSearch {
    private final Cluster cluster;
    private final MemberQueries members;
    private final ReplicatedCalls replicated;
    private final CallMoves moves;
    private final RequestIds ids;

    RequestSearch(Cluster cluster, ReplicatedCalls replicated, CallMoves moves, RequestIds ids) {
        this.cluster = cluster;
        this.members = new MemberQueries(cluster);
        this.replicated = replicated;
        this.moves = moves;
        this.ids = ids;
    }

    /** Yields the answer of the node that has a request; an empty one if none can have it. */
    CompletableFuture<Fields> anywhere(RequestQuery query) {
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
        List<Member> named = members.named(query.id());
        Supplier<CompletableFuture<Fields>> keeper = () -> replicated.query(query);
        Supplier<CompletableFuture<Fields>> rest =
                () -> answerOf(members.allBut(named), query, unheard);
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
            List<Member> asked, RequestQuery query, Set<String> unheard) {
        return members.first(asked, query, unheard::add)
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
                            members.requireNoneSilent(requestId, nodes);
                            requireNone(requestId, nodes);
                        });
    }

    /* No other node knows the id of a plain call, which a silent member may still be running. */
    private CompletableFuture<List<String>> mayHaveChosen(RequestQuery query, Set<String> unheard) {
        List<String> silent = new ArrayList<>(unheard);
        silent.removeAll(cluster.standing().away());
        return query.kind() == Kind.CANCEL && !silent.isEmpty()
                ? CompletableFuture.completedFuture(silent)
                : ids.mayHave(unheard, query.id());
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
                            MemberQueries.RETRY_AFTER_MS));
        }
    }

    /** Yields whether a signal has to follow one that another member keeps. */
    CompletableFuture<Boolean> keepsEarlier(SentSignal signal, ClientContext by) {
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
        return members.first(members.allBut(List.of()), query, silent)
                .thenApply(found -> found.map(Answer::from));
    }

    CompletableFuture<RpcResult> awaitAt(Member holder, CallDraft draft) {
        ClientContext by = draft.caller();
        RequestQuery query = new RequestQuery(Kind.AWAIT, draft.id(), by);
        return cluster.questions()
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
}
