package io.mpreg.engine.rpc.search;

import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.durable.CallQueue;
import io.mpreg.engine.rpc.remote.ReplicatedCalls;
import io.mpreg.engine.rpc.remote.RequestQuery;
import io.mpreg.engine.rpc.remote.WorkflowPages;
import io.mpreg.wire.Fields;
import io.mpreg.wire.rpc.WorkflowForms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * The list of a cluster's submitted requests, merged from one page of each store: those of the
 * nodes, and the replicated one.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
final class ClusterListing {

    private final Cluster cluster;
    private final ReplicatedCalls replicated;

    ClusterListing(Cluster cluster, ReplicatedCalls replicated) {
        this.cluster = cluster;
        this.replicated = replicated;
    }

    /** Adds the requests of all other stores to this node's page. */
    CompletableFuture<WorkflowOverview> complete(
            WorkflowOverview own, WorkflowForms.Search search, ClientContext by) {
        RequestQuery question = RequestQuery.of(search, by.caller());
        // Only a current node knows all nodes, and whether there are replicated requests.
        return cluster.standing()
                .whenCurrent()
                .handle((current, failure) -> failure == null)
                .thenCompose(current -> ask(own, question, search.query().limit(), current));
    }

    private CompletableFuture<WorkflowOverview> ask(
            WorkflowOverview own, RequestQuery question, int limit, boolean current) {
        // A node that has stopped in order may have kept some requests too.
        Set<String> missing = new TreeSet<>(cluster.standing().away());
        CompletableFuture<Optional<Fields>> kept =
                replicated
                        .page(question)
                        .thenApply(
                                answer ->
                                        answer.filter(page -> current || !page.fields().isEmpty()));
        return cluster.questions()
                .askOthers(RequestQuery.OWN.in(Lane.BULK), question)
                .thenCombineAsync(
                        kept,
                        (MemberAnswers<Fields> others, Optional<Fields> shared) -> {
                            List<WorkflowOverview> pages = new ArrayList<>(List.of(own));
                            others.stream().map(WorkflowForms.OVERVIEW::read).forEach(pages::add);
                            missing.addAll(others.silent());
                            shared.map(WorkflowForms.OVERVIEW::read)
                                    .ifPresentOrElse(
                                            pages::add, () -> missing.add(CallQueue.REPLICATED));
                            return WorkflowPages.merged(pages, limit, missing);
                        },
                        cluster.workers());
    }
}
