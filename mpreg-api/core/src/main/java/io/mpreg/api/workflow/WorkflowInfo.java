package io.mpreg.api.workflow;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A submitted request in a list, without its commands.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param requestId its id
 * @param state its state
 * @param stuck whether it needs an operator: a compensation keeps failing, or a function or the
 *     target of its result has been out of reach for a minute
 * @param functions the functions of its commands, each once; none if their names take more than
 *     1,024 characters
 * @param owner the user who has submitted it; empty if anonymous
 * @param node the node that runs it or keeps its result
 * @param submittedAt the time of its submission
 * @param endedAt the time of its end
 * @param kind the name by which tools list it
 * @since 0.3
 */
public record WorkflowInfo(
        String requestId,
        WorkflowState state,
        boolean stuck,
        List<String> functions,
        String owner,
        String node,
        Instant submittedAt,
        Optional<Instant> endedAt,
        Optional<String> kind) {

    /** Describes a workflow without a kind. */
    public WorkflowInfo(
            String requestId,
            WorkflowState state,
            boolean stuck,
            List<String> functions,
            String owner,
            String node,
            Instant submittedAt,
            Optional<Instant> endedAt) {
        this(
                requestId,
                state,
                stuck,
                functions,
                owner,
                node,
                submittedAt,
                endedAt,
                Optional.empty());
    }

    public WorkflowInfo {
        functions = List.copyOf(functions);
    }
}
