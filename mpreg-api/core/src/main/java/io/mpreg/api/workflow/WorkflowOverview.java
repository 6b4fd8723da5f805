package io.mpreg.api.workflow;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A page of workflows, with the causes of those that do not succeed. A workflow that a release
 * before 0.5 has ended has a cause only if it was cancelled.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param causes those of the page's workflows, by their ids
 * @param byCause the numbers of all the workflows that {@link WorkflowPage#counts} counts
 * @since 0.5
 */
public record WorkflowOverview(
        WorkflowPage page, Map<String, StopCause> causes, Map<StopCause, Long> byCause) {

    public WorkflowOverview {
        causes = Collections.unmodifiableMap(new TreeMap<>(causes));
        byCause = Collections.unmodifiableMap(new TreeMap<>(byCause));
    }
}
