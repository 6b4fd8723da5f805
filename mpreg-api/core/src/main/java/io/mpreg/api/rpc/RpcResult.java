package io.mpreg.api.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregRpcException;
import io.mpreg.api.Value;
import io.mpreg.api.workflow.WorkflowState;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of a request.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param requestId its id
 * @param correlationId the id of its timeline
 * @param results the values of the successful commands that no other command depends on
 * @param outcomes the outcome of each command
 * @param successRate the share of commands that succeeded, 0 to 100; 100 for an empty request
 * @param intermediate the results of each level, if requested
 * @param summary the timing, if requested
 * @param state the way in which it has ended
 * @param compensations the outcomes of the compensations that were due, by the names of their
 *     commands: succeeded, or skipped by an operator
 * @since 0.1
 */
public record RpcResult(
        String requestId,
        String correlationId,
        Map<String, Value> results,
        Map<String, CommandOutcome> outcomes,
        double successRate,
        List<LevelResult> intermediate,
        Optional<ExecutionSummary> summary,
        WorkflowState state,
        Map<String, CommandOutcome> compensations) {

    public RpcResult {
        results = ordered(results);
        outcomes = ordered(outcomes);
        intermediate = List.copyOf(intermediate);
        Objects.requireNonNull(state, "state");
        compensations = ordered(compensations);
    }

    /**
     * Creates the result of a request without compensations, whose state follows from its outcomes.
     */
    public RpcResult(
            String requestId,
            String correlationId,
            Map<String, Value> results,
            Map<String, CommandOutcome> outcomes,
            double successRate,
            List<LevelResult> intermediate,
            Optional<ExecutionSummary> summary) {
        this(
                requestId,
                correlationId,
                results,
                outcomes,
                successRate,
                intermediate,
                summary,
                successRate == 100 ? WorkflowState.SUCCEEDED : failedState(outcomes),
                Map.of());
    }

    private static WorkflowState failedState(Map<String, CommandOutcome> outcomes) {
        return outcomes.values().stream()
                        .anyMatch(outcome -> outcome.status() == CommandStatus.CANCELLED)
                ? WorkflowState.CANCELLED
                : WorkflowState.FAILED;
    }

    /** Returns whether every command has succeeded, and none was undone. */
    public boolean succeeded() {
        return state == WorkflowState.SUCCEEDED;
    }

    /**
     * Returns the names of the steps that have had their effect, and were not undone. Steps that
     * call no function, such as waits, are left out.
     *
     * @since 0.5
     */
    public List<String> stepsDone() {
        return outcomes.entrySet().stream()
                .filter(
                        step ->
                                compensations.containsKey(step.getKey())
                                        ? compensations.get(step.getKey()).status()
                                                != CommandStatus.SUCCEEDED
                                        : hasReturned(step.getValue())
                                                && !step.getValue().node().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the names of the steps that may have had their effect, and were not undone. They were
     * invoked, and have ended without a value, a refusal or a verdict, or have refused only after a
     * try in doubt.
     *
     * @since 0.5
     */
    public List<String> stepsUnknown() {
        return outcomes.entrySet().stream()
                .filter(
                        step ->
                                isUnknown(step.getValue())
                                        && !compensations.containsKey(step.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean hasReturned(CommandOutcome step) {
        return step.status() == CommandStatus.SUCCEEDED
                ? step.skippedBecause().isEmpty()
                : step.error()
                        .filter(error -> error.type().equals(MpregRpcException.UNSENDABLE_VALUE))
                        .isPresent();
    }

    private static boolean isUnknown(CommandOutcome step) {
        return step.attempt() > 0
                && !hasReturned(step)
                && step.error()
                        .filter(
                                error ->
                                        (error.refusal() && step.skippedBecause().isEmpty())
                                                || error.type()
                                                        .equals(CommandOutcome.Error.NOT_DONE))
                        .isEmpty();
    }

    private static <T> Map<String, T> ordered(Map<String, T> map) {
        return map.size() < 2
                ? Map.copyOf(map)
                : Collections.unmodifiableMap(new LinkedHashMap<>(map));
    }

    /**
     * Returns the value of a command, whether or not others depend on it.
     *
     * @throws MpregException with the command's own code if it did not succeed: an {@link
     *     io.mpreg.api.MpregRefusalException} if its function has refused
     */
    public Value result(String command) {
        CommandOutcome outcome = outcomes.get(command);
        if (outcome == null) {
            throw MpregRequestException.notFound("command", command);
        }
        return outcome.value().orElseThrow(() -> failure(command, outcome));
    }

    private static MpregException failure(String command, CommandOutcome outcome) {
        Map<String, Object> details = Map.of("command", command, "node", outcome.node());
        if (outcome.error().isPresent()) {
            CommandOutcome.Error error = outcome.error().get();
            ErrorCode code = ErrorCode.of(error.code()).orElse(ErrorCode.EXECUTION_FAILED);
            return MpregException.of(
                    code,
                    error.message(),
                    error.type().isEmpty() && !error.refusal()
                            ? details
                            : Map.of(
                                    "command",
                                    command,
                                    "node",
                                    outcome.node(),
                                    "errorType",
                                    error.type(),
                                    "refusal",
                                    error.refusal()));
        }
        return MpregException.of(
                ErrorCode.EXECUTION_FAILED,
                "command '"
                        + command
                        + "' was skipped because of '"
                        + outcome.skippedBecause().orElse("")
                        + "'",
                details);
    }
}
