package io.mpreg.api.workflow;

import io.mpreg.api.MpregRequestException;
import java.time.Instant;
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
 * @param kind the only kind to list and count
 * @param from the earliest time of submission
 * @param until the time of submission from which none is wanted
 * @since 0.3
 */
public record WorkflowQuery(
        Optional<WorkflowState> state,
        boolean stuck,
        int limit,
        Optional<String> after,
        Optional<String> kind,
        Optional<Instant> from,
        Optional<Instant> until) {

    /** The largest page. */
    public static final int MAX_LIMIT = 1_000;

    /** Creates a query for all kinds and times. */
    public WorkflowQuery(
            Optional<WorkflowState> state, boolean stuck, int limit, Optional<String> after) {
        this(state, stuck, limit, after, Optional.empty(), Optional.empty(), Optional.empty());
    }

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
        return new WorkflowQuery(Optional.of(wanted), stuck, limit, after, kind, from, until);
    }

    /** Returns a copy for the requests that need an operator. */
    public WorkflowQuery onlyStuck() {
        return new WorkflowQuery(state, true, limit, after, kind, from, until);
    }

    /** Returns a copy with another size of the page. */
    public WorkflowQuery limit(int size) {
        return new WorkflowQuery(state, stuck, size, after, kind, from, until);
    }

    /** Returns the query for the page after a {@linkplain WorkflowPage#next cursor}. */
    public WorkflowQuery after(String cursor) {
        return new WorkflowQuery(state, stuck, limit, Optional.of(cursor), kind, from, until);
    }

    /**
     * Selects one kind.
     *
     * @since 0.4
     */
    public WorkflowQuery kind(String wanted) {
        return new WorkflowQuery(state, stuck, limit, after, Optional.of(wanted), from, until);
    }

    /**
     * Selects those that were submitted at or after a time.
     *
     * @since 0.4
     */
    public WorkflowQuery from(Instant wanted) {
        return new WorkflowQuery(state, stuck, limit, after, kind, Optional.of(wanted), until);
    }

    /**
     * Selects those that were submitted before a time.
     *
     * @since 0.4
     */
    public WorkflowQuery until(Instant wanted) {
        return new WorkflowQuery(state, stuck, limit, after, kind, from, Optional.of(wanted));
    }

    /**
     * Returns whether it selects by kind or time.
     *
     * @since 0.4
     */
    public boolean isSearch() {
        return kind.isPresent() || from.isPresent() || until.isPresent();
    }
}
