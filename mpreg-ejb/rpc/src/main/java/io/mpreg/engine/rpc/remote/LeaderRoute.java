package io.mpreg.engine.rpc.remote;

import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.durable.CallQueue;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.run.RequestIdentity;
import io.mpreg.wire.Fields;
import io.mpreg.wire.rpc.WorkflowForms;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The route for a cluster whose workflows are all in the replicated store. That store's leader
 * answers only under its lease, so an id that it lacks is unknown.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
public final class LeaderRoute implements StoreRoute {
    private final Cluster cluster;
    private final ReplicatedCalls replicated;
    private final MemberQueries members;

    public LeaderRoute(Cluster cluster, ReplicatedCalls replicated) {
        this.cluster = cluster;
        this.replicated = replicated;
        this.members = new MemberQueries(cluster);
    }

    @Override
    public CompletableFuture<Fields> ask(RequestQuery query) {
        return replicated.query(query);
    }

    @Override
    public CompletableFuture<Fields> cancel(RequestQuery query, boolean awaitsCalls) {
        return ask(query)
                .thenCompose(
                        answer -> {
                            if (answer.fields().isEmpty()) {
                                CompletableFuture<Fields> call = cancelPlainCall(query);
                                if (awaitsCalls) {
                                    return call;
                                }
                            }
                            return CompletableFuture.completedFuture(answer);
                        });
    }

    /* A plain call is in no store. Only its own node knows it, and it ends with that node. */
    private CompletableFuture<Fields> cancelPlainCall(RequestQuery query) {
        Set<String> silent = new ConcurrentSkipListSet<>();
        return members.atAnyNode(query.id(), query, silent::add)
                .thenApply(
                        found -> {
                            if (found.isEmpty()) {
                                silent.removeAll(cluster.standing().away());
                                RequestIdentity.nodeOf(query.id())
                                        .ifPresent(named -> silent.retainAll(Set.of(named)));
                                members.requireNoneSilent(query.id(), List.copyOf(silent));
                            }
                            return found.orElseGet(() -> new Fields(Map.of()));
                        });
    }

    /* The leader checks its own kept signals when it gets the new one. */
    @Override
    public CompletableFuture<Boolean> keepsEarlier(SentSignal signal, ClientContext by) {
        return CompletableFuture.completedFuture(false);
    }

    @Override
    public CompletableFuture<Optional<String>> keptSignal(SignalAddress address, boolean strict) {
        return ask(RequestQuery.of(address))
                .thenApply(
                        kept ->
                                kept.fields().isEmpty()
                                        ? Optional.empty()
                                        : Optional.of(ON_ITS_WAY));
    }

    /* The events of replicated workflows have replicas too. */
    @Override
    public CompletableFuture<Optional<String>> keptEvent() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public CompletableFuture<WorkflowOverview> list(
            WorkflowOverview own, WorkflowForms.Search search, ClientContext by) {
        int limit = search.query().limit();
        return replicated
                .page(RequestQuery.of(search, by.caller()))
                .thenApplyAsync(
                        page ->
                                page.isPresent()
                                        ? WorkflowPages.merged(
                                                List.of(
                                                        own,
                                                        WorkflowForms.OVERVIEW.read(page.get())),
                                                limit,
                                                Set.of())
                                        : WorkflowPages.merged(
                                                List.of(own), limit, Set.of(CallQueue.REPLICATED)),
                        cluster.workers());
    }
}
