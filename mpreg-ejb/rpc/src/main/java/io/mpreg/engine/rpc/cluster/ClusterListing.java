package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.durable.CallQueue;
import io.mpreg.engine.rpc.history.WorkflowCursor;
import io.mpreg.wire.Fields;
import io.mpreg.wire.rpc.WorkflowForms;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
public final class ClusterListing {

    private final Cluster cluster;
    private final ReplicatedCalls replicated;

    ClusterListing(Cluster cluster, ReplicatedCalls replicated) {
        this.cluster = cluster;
        this.replicated = replicated;
    }

    /** Adds the requests of all other stores to this node's page. */
    public CompletableFuture<WorkflowOverview> complete(
            WorkflowOverview own, WorkflowForms.Search search, ClientContext by) {
        RequestQuery question =
                new RequestQuery(
                        RequestQuery.Kind.LIST,
                        "",
                        by.caller(),
                        new String(WorkflowForms.SEARCH.toBytes(search), StandardCharsets.UTF_8));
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
                        .query(RequestQuery.REPLICATED.in(Lane.BULK), question)
                        .handle(
                                (answer, failure) ->
                                        Optional.ofNullable(answer)
                                                .filter(
                                                        page ->
                                                                current
                                                                        || !page.fields()
                                                                                .isEmpty()));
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
                            return merged(pages, limit, missing);
                        },
                        cluster.workers());
    }

    /**
     * Merges pages. Each has the newest requests of its store behind the cursor, so none is passed
     * over.
     */
    public static WorkflowOverview merged(
            List<WorkflowOverview> pages, int limit, Set<String> missing) {
        List<WorkflowInfo> all = new ArrayList<>();
        Map<WorkflowState, Long> counts = new EnumMap<>(WorkflowState.class);
        Map<String, Long> kinds = new HashMap<>();
        Map<String, StopCause> causes = new HashMap<>();
        Map<StopCause, Long> byCause = new EnumMap<>(StopCause.class);
        long stuck = 0;
        boolean more = false;
        for (WorkflowOverview one : pages) {
            WorkflowPage page = one.page();
            causes.putAll(one.causes());
            one.byCause().forEach((cause, count) -> byCause.merge(cause, count, Long::sum));
            all.addAll(page.workflows());
            page.counts().forEach((state, count) -> counts.merge(state, count, Long::sum));
            page.kinds().forEach((kind, count) -> kinds.merge(kind, count, Long::sum));
            stuck += page.stuck();
            more |= page.next().isPresent();
        }
        // A request that is moving is in two stores for a moment.
        Set<WorkflowCursor> seen = new HashSet<>();
        all.removeIf(one -> !seen.add(WorkflowCursor.of(one)));
        all.sort(WorkflowCursor.NEWEST_FIRST);
        all.stream().skip(limit).forEach(later -> causes.remove(later.requestId()));
        WorkflowPage page =
                new WorkflowPage(
                        all.subList(0, Math.min(limit, all.size())),
                        more || all.size() > limit
                                ? Optional.of(WorkflowCursor.of(all.get(limit - 1)).text())
                                : Optional.empty(),
                        counts,
                        stuck,
                        List.copyOf(missing),
                        kinds);
        return new WorkflowOverview(page, causes, byCause);
    }
}
