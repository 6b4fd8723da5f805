package io.mpreg.engine.rpc.search;

import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.registry.spi.StoredWork;
import io.mpreg.engine.rpc.durable.CallDraft;
import io.mpreg.engine.rpc.durable.KeptCalls;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.engine.rpc.remote.QueryAnswers;
import io.mpreg.engine.rpc.remote.ReplicatedCalls;
import io.mpreg.engine.rpc.remote.RequestQuery;
import io.mpreg.engine.rpc.remote.StoreRoute;
import io.mpreg.engine.rpc.spi.RequestMoves;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.wire.Fields;
import io.mpreg.wire.rpc.WorkflowForms;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The single stores of a cluster as one: the route that searches them all, and this node's part in
 * that search. It must be created before the cluster starts.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class SingleStores implements StoreRoute {
    private final CallMoves moves;
    private final Submissions submissions;
    private final RequestIds ids;
    private final RequestSearch requests;
    private final SignalSearch signals;
    private final ClusterListing listing;
    private final IdReviews reviews;

    /**
     * Begins to answer for this node's store.
     *
     * @param answering the node's context, with the executor for the answers
     */
    public SingleStores(
            Cluster cluster,
            KeptCalls durable,
            ReplicatedCalls replicated,
            ClientContext answering) {
        RpcHost host = durable.services().host();
        OtherStores stores = new OtherStores(cluster, replicated);
        moves = new CallMoves(stores, durable.own(), host.platform().clock());
        submissions = new Submissions(cluster, durable, replicated, moves);
        ids = submissions.ids();
        requests = submissions.search();
        signals =
                new SignalSearch(
                        cluster,
                        requests,
                        replicated,
                        ids,
                        host.settings().durable().awaitsAbsentNodes());
        listing = new ClusterListing(cluster, replicated);
        reviews = new IdReviews(cluster, durable.own(), replicated, ids);
        moves.afterHandOver(ids::handedOver);
        moves.afterRound(ids::review);

        QueryAnswers answers =
                new QueryAnswers(durable.services().requests(), durable::own, answering);
        cluster.questions()
                .answerLater(
                        RequestQuery.OWN,
                        (from, query) ->
                                submissions
                                        .answer(from, query, answers)
                                        .thenCompose(
                                                answer ->
                                                        stores.following(
                                                                durable.own(), query, answer)));
    }

    /**
     * Sets the registry with the marks of the nodes that have workflows, and with their reviews.
     */
    public void follow(Registry registry) {
        ids.mark.storeIn(registry);
        reviews.follow(registry);
    }

    /** Stores a workflow with a chosen id, unless a node has it. */
    public CompletableFuture<String> submit(CallDraft draft) {
        return submissions.submit(draft);
    }

    /** Executes a workflow with a chosen id, or waits for it at the node that has it. */
    public CompletableFuture<RpcResult> execute(CallDraft draft) {
        return submissions.execute(draft);
    }

    /** Yields the id of a signal that this node keeps, once the members know of it. */
    public CompletableFuture<String> announceSignal(String id) {
        return submissions.announceSignal(id);
    }

    @Override
    public CompletableFuture<Fields> ask(RequestQuery query) {
        return requests.anywhere(query);
    }

    /* A member answers for its plain calls together with its store. */
    @Override
    public CompletableFuture<Fields> cancel(RequestQuery query, boolean awaitsCalls) {
        return ask(query);
    }

    @Override
    public CompletableFuture<Boolean> keepsEarlier(SentSignal signal, ClientContext by) {
        return requests.keepsEarlier(signal, by);
    }

    @Override
    public CompletableFuture<Optional<String>> keptSignal(SignalAddress address, boolean strict) {
        return signals.find(address, strict);
    }

    @Override
    public CompletableFuture<Optional<String>> keptEvent() {
        return signals.findEvent();
    }

    @Override
    public CompletableFuture<WorkflowOverview> list(
            WorkflowOverview own, WorkflowForms.Search search, ClientContext by) {
        return listing.complete(own, search, by);
    }

    /** Gives this node its {@link StoredWork} mark, and completes when the members know that. */
    public CompletableFuture<?> markThisNode() {
        return ids.markNow();
    }

    /** Returns the nodes that have stopped in order, but have kept open workflows. */
    public List<String> stoppedWithWork() {
        return ids.mark.stoppedWithWork();
    }

    /** Answers {@link WorkflowPeers#idReview}. */
    public long idReview() {
        return reviews.due();
    }

    public RequestMoves moves() {
        return moves;
    }
}
