package io.mpreg.engine.rpc.remote;

import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.rpc.history.WorkflowCursor;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The pages of workflows from several stores. */
public final class WorkflowPages {
    private WorkflowPages() {}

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
