package io.mpreg.api.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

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
     * Returns this status with a change to each call and compensation.
     *
     * @since 0.4
     */
    public WorkflowStatus withCalls(UnaryOperator<Call> change) {
        return new WorkflowStatus(
                info,
                correlationId,
                reason,
                steps.stream()
                        .map(
                                step ->
                                        step.withCalls(
                                                change.apply(step.call),
                                                step.compensation.map(change)))
                        .toList());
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
                .orElseThrow(
                        () ->
                                MpregException.of(
                                        ErrorCode.NOT_FOUND,
                                        "step '" + command + "' does not exist",
                                        Map.of("kind", "command", "name", command)));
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
     * @param waits its waits for events and signals, open or not
     */
    public record Step(
            String name,
            int level,
            List<String> dependsOn,
            List<String> awaits,
            Call call,
            Optional<Call> compensation,
            List<Wait> waits) {

        /** Describes a step without the details of its waits. */
        public Step(
                String name,
                int level,
                List<String> dependsOn,
                List<String> awaits,
                Call call,
                Optional<Call> compensation) {
            this(name, level, dependsOn, awaits, call, compensation, List.of());
        }

        public Step {
            dependsOn = List.copyOf(dependsOn);
            awaits = List.copyOf(awaits);
            waits = List.copyOf(waits);
        }

        /**
         * Returns this step with other calls.
         *
         * @since 0.4
         */
        public Step withCalls(Call own, Optional<Call> undo) {
            return new Step(name, level, dependsOn, awaits, own, undo, waits);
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
     * @param inDoubt whether it may have had its effect, and has not answered
     * @param tries its first try and the latest ones
     * @param arguments the start of their JSON, for a reader who may see payloads
     * @param result the start of the JSON of its value
     */
    public record Call(
            String function,
            CallState state,
            int failures,
            boolean stuck,
            Optional<String> error,
            Optional<Instant> dueAt,
            boolean inDoubt,
            List<Try> tries,
            Optional<String> arguments,
            Optional<String> result) {

        /** Describes a call without its details. */
        public Call(
                String function,
                CallState state,
                int failures,
                boolean stuck,
                Optional<String> error,
                Optional<Instant> dueAt) {
            this(
                    function,
                    state,
                    failures,
                    stuck,
                    error,
                    dueAt,
                    false,
                    List.of(),
                    Optional.empty(),
                    Optional.empty());
        }

        /**
         * Returns this call with other tries and payloads.
         *
         * @since 0.4
         */
        public Call withDetails(
                List<Try> tried, Optional<String> given, Optional<String> returned) {
            return new Call(
                    function, state, failures, stuck, error, dueAt, inDoubt, tried, given,
                    returned);
        }
    }

    /**
     * One try of a call.
     *
     * @param endedAt empty while it runs
     * @param node empty if it has reached no provider, or still runs
     * @since 0.4
     */
    public record Try(
            Instant startedAt, Optional<Instant> endedAt, String node, Optional<String> error) {}

    /**
     * A wait for an event or a signal.
     *
     * @param name the pattern of the event, or the name of the signal
     * @param open whether it still takes one
     * @param until the time at which it ends without one; empty if there is none yet
     * @param messageId that of the last one that it has taken
     * @param fields those that the payload of a signal should have
     * @since 0.4
     */
    public record Wait(
            String name,
            boolean signal,
            boolean open,
            Optional<Instant> until,
            Optional<Instant> endedAt,
            Optional<String> messageId,
            List<String> fields) {}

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
