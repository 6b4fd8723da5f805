package io.mpreg.api.workflow;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One page of the submitted requests of a cluster.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param workflows the requests, newest first
 * @param next the cursor of the next page; empty after the last
 * @param counts the number of all requests that the caller may see, by state
 * @param stuck the number of those that need an operator
 * @param missing the nodes and replicated queues that have not answered, so that their requests are
 *     left out
 * @param kinds the numbers of workflows by kind, for the first hundred kinds of each node
 * @since 0.3
 */
public record WorkflowPage(
        List<WorkflowInfo> workflows,
        Optional<String> next,
        Map<WorkflowState, Long> counts,
        long stuck,
        List<String> missing,
        Map<String, Long> kinds) {

    /** Creates a page without kinds. */
    public WorkflowPage(
            List<WorkflowInfo> workflows,
            Optional<String> next,
            Map<WorkflowState, Long> counts,
            long stuck,
            List<String> missing) {
        this(workflows, next, counts, stuck, missing, Map.of());
    }

    public WorkflowPage {
        workflows = List.copyOf(workflows);
        counts = Collections.unmodifiableMap(new TreeMap<>(counts));
        missing = List.copyOf(missing);
        kinds = Collections.unmodifiableMap(new TreeMap<>(kinds));
    }
}
