package io.mpreg.api.workflow;

import io.mpreg.api.MpregRequestException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A submitted request and its graph at one moment, without arguments and values.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param info its summary
 * @param correlationId the id of its timeline
 * @param reason the cause of its failure, or the reason why its result is not announced yet; empty
 *     if there is none
 * @param steps its commands, in the order of the request
 * @since 0.3
 */
public record WorkflowStatus(
        WorkflowInfo info, String correlationId, String reason, List<Step> steps) {

    public WorkflowStatus {
        steps = List.copyOf(steps);
    }

    /** Returns the state of the request. */
    public WorkflowState state() {
        return info.state();
    }

    /**
     * Returns the step of a command.
     *
     * @throws MpregRequestException if the request has no such command
     */
    public Step step(String command) {
        return steps.stream()
                .filter(step -> step.name().equals(command))
                .findFirst()
                .orElseThrow(() -> MpregRequestException.notFound("command", command));
    }

    /**
     * A command.
     *
     * @param name its name
     * @param level its level in the graph, counted from 0
     * @param dependsOn the commands that it follows directly
     * @param awaits the topic patterns of the events that it still waits for
     * @param call the call of its function
     * @param compensation the call that undoes it, if it has one
     */
    public record Step(
            String name,
            int level,
            List<String> dependsOn,
            List<String> awaits,
            Call call,
            Optional<Call> compensation) {

        public Step {
            dependsOn = List.copyOf(dependsOn);
            awaits = List.copyOf(awaits);
        }
    }

    /**
     * The call of a command's function or of its compensation.
     *
     * @param function the function
     * @param state its state
     * @param failures the number of its failed tries
     * @param stuck whether it needs an operator
     * @param error the code and the message of its latest failure
     * @param dueAt the time of its next try, or the end of its delay
     */
    public record Call(
            String function,
            CallState state,
            int failures,
            boolean stuck,
            Optional<String> error,
            Optional<Instant> dueAt) {}

    /** The state of a call. */
    public enum CallState {
        /** It follows other commands, or is a compensation that is not due. */
        PENDING,
        /** It waits for an event, a time or its turn. */
        WAITING,
        RUNNING,
        /** It has failed or found no provider, and will be tried again. */
        RETRYING,
        SUCCEEDED,
        FAILED,
        TIMED_OUT,
        CANCELLED,
        /** It has not run, because of another command's failure or an operator's decision. */
        SKIPPED
    }
}
