package io.mpreg.api.workflow;

import java.util.List;
import java.util.Optional;

/**
 * The outcome of one {@link Decision} for a page of open workflows.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param done the number of workflows that have taken the decision
 * @param refused the number of the others
 * @param refusals the first 20 of those
 * @param next the {@linkplain WorkflowQuery#after cursor} of the rest; empty if none is left
 * @param missing the nodes and replicated queues that have not answered, so that their workflows
 *     are left out
 * @since 0.5
 */
public record DecisionTally(
        int done,
        int refused,
        List<Refusal> refusals,
        Optional<String> next,
        List<String> missing) {

    /** The error with which one workflow has answered. */
    public record Refusal(String requestId, String code, String message) {}

    public DecisionTally {
        refusals = List.copyOf(refusals);
        missing = List.copyOf(missing);
    }
}
