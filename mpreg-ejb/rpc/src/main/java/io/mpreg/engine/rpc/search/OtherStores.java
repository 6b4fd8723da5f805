package io.mpreg.engine.rpc.search;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.durable.CallDraft;
import io.mpreg.engine.rpc.durable.QueuedCalls;
import io.mpreg.engine.rpc.durable.Successors;
import io.mpreg.engine.rpc.peer.MoveStep;
import io.mpreg.engine.rpc.remote.ReplicatedCalls;
import io.mpreg.engine.rpc.remote.RequestQuery;
import io.mpreg.wire.Fields;
import io.mpreg.wire.rpc.ResultForm;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The way from this node's own store of requests to those of the other members, and to the
 * replicated one.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
record OtherStores(Cluster cluster, ReplicatedCalls replicated) implements Successors {

    static final MemberQuestion<MoveStep, MoveStep.Answer> MOVE =
            ReplicatedCalls.moveQuestion(FrameType.CALL_MOVE);

    @Override
    public CompletableFuture<MoveStep.Answer> send(String store, MoveStep step) {
        return store.equals(REPLICATED) ? replicated.send(step) : ask(store, MOVE, step);
    }

    @Override
    public boolean isForgotten(String store) {
        return !store.equals(REPLICATED)
                && cluster.standing().isCurrent()
                && !cluster.standing().nodes().contains(store);
    }

    @Override
    public CompletableFuture<String> repeat(String store, CallDraft draft) {
        return store.equals(REPLICATED)
                ? replicated.submit(draft)
                : query(store, RequestQuery.of(draft))
                        .thenCompose(
                                answer ->
                                        answer.fields().isEmpty()
                                                ? unavailable(store)
                                                : CompletableFuture.completedFuture(draft.id()));
    }

    @Override
    public CompletableFuture<RpcResult> awaitResult(String store, String id, ClientContext caller) {
        return store.equals(REPLICATED)
                ? replicated.awaitResult(id, caller)
                : ask(
                                store,
                                RequestQuery.OWN.within(ReplicatedCalls.MOVED_WAIT),
                                new RequestQuery(RequestQuery.Kind.AWAIT, id, caller))
                        .thenApply(new ResultForm(caller.codec())::result);
    }

    /**
     * Answers a query, or passes it on behind a request that has just left: its asker may have
     * asked the target too early.
     */
    CompletableFuture<Fields> following(QueuedCalls own, RequestQuery query, Fields answer) {
        return own.destination(query.id())
                .filter(store -> answer.fields().isEmpty() && !store.equals(REPLICATED))
                .map(store -> query(store, query))
                .orElseGet(() -> CompletableFuture.completedFuture(answer));
    }

    private CompletableFuture<Fields> query(String node, RequestQuery query) {
        return ask(node, RequestQuery.OWN, query);
    }

    private <Q, A> CompletableFuture<A> ask(String node, MemberQuestion<Q, A> question, Q request) {
        return cluster.member(node)
                .map(member -> cluster.questions().ask(member, question, request))
                .orElseGet(() -> unavailable(node));
    }

    private static <A> CompletableFuture<A> unavailable(String node) {
        return CompletableFuture.failedFuture(
                MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        "the workflow has moved to node '"
                                + node
                                + "'; try again under the same id",
                        Map.of("node", node)));
    }
}
