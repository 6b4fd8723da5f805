package io.mpreg.engine.rpc.history;

import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.wire.rpc.WorkflowForms;
import io.mpreg.wire.trace.CarriedValues;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One page of a store's requests, collected in one pass. Not thread-safe. */
public final class WorkflowListing {

    private static final int MAX_KINDS = 100;

    private record Listed(Supplier<WorkflowInfo> info, @Nullable StopCause cause) {}

    private final WorkflowForms.Search search;
    private final WorkflowQuery query;
    private final Map<String, Long> kinds = new HashMap<>();
    private final Permissions reader;
    private final String[] wanted;
    private final @Nullable WorkflowCursor after;
    private final Map<Origin, Boolean> seen = new HashMap<>();
    private final Map<WorkflowState, Long> counts = new EnumMap<>(WorkflowState.class);
    private final Map<StopCause, Long> byCause = new EnumMap<>(StopCause.class);
    private final TreeMap<WorkflowCursor, Listed> page = new TreeMap<>();
    private long stuck;
    private boolean more;

    public WorkflowListing(WorkflowForms.Search search, Permissions reader) {
        this.search = search;
        this.query = search.query();
        this.reader = reader;
        this.wanted =
                search.carried().entrySet().stream()
                        .map(one -> CarriedValues.line(one.getKey(), one.getValue()))
                        .toArray(String[]::new);
        this.after = query.after().map(WorkflowCursor::parse).orElse(null);
    }

    public void add(
            WorkflowCursor place,
            Origin origin,
            String carried,
            WorkflowState state,
            @Nullable StopCause cause,
            boolean needsOperator,
            Supplier<WorkflowInfo> info) {
        if (!hasWantedValues(carried)
                || !seen.computeIfAbsent(origin, first -> first.isSeenBy(reader))) {
            return;
        }
        if (!origin.kind().isEmpty()
                && (kinds.size() < MAX_KINDS || kinds.containsKey(origin.kind()))) {
            kinds.merge(origin.kind(), 1L, Long::sum);
        }
        if (!selects(query, origin.kind(), Instant.ofEpochMilli(place.since()))) {
            return;
        }
        counts.merge(state, 1L, Long::sum);
        if (cause != null) {
            byCause.merge(cause, 1L, Long::sum);
        }
        stuck += needsOperator ? 1 : 0;
        if (query.state().orElse(state) == state
                && (needsOperator || !query.stuck())
                && (needsOperator || !search.open() || !state.isFinal())
                && (search.causes().isEmpty() || (cause != null && search.causes().contains(cause)))
                && (after == null || place.compareTo(after) > 0)) {
            page.put(place, new Listed(info, cause));
            if (page.size() > query.limit()) {
                page.pollLastEntry();
                more = true;
            }
        }
    }

    private boolean hasWantedValues(String carried) {
        for (String line : wanted) {
            if (!carried.contains(line)) {
                return false;
            }
        }
        return true;
    }

    public WorkflowOverview page() {
        Map<String, StopCause> causes = new HashMap<>();
        page.forEach((place, one) -> causes.compute(place.requestId(), (id, none) -> one.cause));
        WorkflowPage listed =
                new WorkflowPage(
                        page.values().stream().map(one -> one.info.get()).toList(),
                        more ? Optional.of(page.lastKey().text()) : Optional.empty(),
                        counts,
                        stuck,
                        List.of(),
                        kinds);
        return new WorkflowOverview(listed, causes, byCause);
    }

    /**
     * Returns whether a workflow has the wanted kind and time. Those that serve others are listed
     * only by their kind.
     */
    public static boolean selects(WorkflowQuery query, String kind, Instant submitted) {
        return query.kind().map(kind::equals).orElse(!WorkflowFunctions.serves(kind))
                && query.from().filter(submitted::isBefore).isEmpty()
                && query.until().map(submitted::isBefore).orElse(true);
    }
}
