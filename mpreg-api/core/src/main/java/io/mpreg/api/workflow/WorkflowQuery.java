package io.mpreg.api.workflow;

import io.mpreg.api.MpregRequestException;
import java.util.Optional;

/**
 * A request for one page of the submitted requests, newest first.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param state the state to list; empty for all
 * @param stuck whether only those are listed that need an operator
 * @param limit the size of the page, 1 to 1,000
 * @param after the cursor of the previous page; empty for the first
 * @since 0.3
 */
public record WorkflowQuery(
        Optional<WorkflowState> state, boolean stuck, int limit, Optional<String> after) {

    /** The largest page. */
    public static final int MAX_LIMIT = 1_000;

    /**
     * Creates a query.
     *
     * @throws MpregRequestException if the limit is out of range
     */
    public WorkflowQuery {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw MpregRequestException.field(
                    "limit", "it must be 1 to " + MAX_LIMIT + ", was " + limit);
        }
    }

    /** Returns the query for the 100 newest requests. */
    public static WorkflowQuery all() {
        return new WorkflowQuery(Optional.empty(), false, 100, Optional.empty());
    }

    /** Returns a copy for the requests in one state. */
    public WorkflowQuery state(WorkflowState wanted) {
        return new WorkflowQuery(Optional.of(wanted), stuck, limit, after);
    }

    /** Returns a copy for the requests that need an operator. */
    public WorkflowQuery onlyStuck() {
        return new WorkflowQuery(state, true, limit, after);
    }

    /** Returns a copy with another size of the page. */
    public WorkflowQuery limit(int size) {
        return new WorkflowQuery(state, stuck, size, after);
    }

    /** Returns the query for the page after a {@linkplain WorkflowPage#next cursor}. */
    public WorkflowQuery after(String cursor) {
        return new WorkflowQuery(state, stuck, limit, Optional.of(cursor));
    }
}
