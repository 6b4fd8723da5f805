package io.mpreg.api.workflow;

import java.util.List;
import java.util.Optional;

/**
 * The status of a workflow, with all that an operator needs for a {@link Decision}.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param cause the reason why it does not succeed
 * @param staysDone the steps whose effect remains although the workflow does not succeed
 * @param awaitsVerdict the steps that may have had their effect, and are not called again
 * @param trouble the reason why it is stuck
 * @param remedy the advice for that
 * @param nextTries the whole arguments of its paused calls, up to 256 KiB in all, for a reader who
 *     may see payloads
 * @since 0.5
 */
public record WorkflowReport(
        WorkflowStatus status,
        Optional<StopCause> cause,
        List<String> staysDone,
        List<String> awaitsVerdict,
        Optional<String> trouble,
        Optional<String> remedy,
        List<NextTry> nextTries) {

    /**
     * The positional arguments with which a step or its compensation will be called.
     *
     * @param args the text of a JSON array
     */
    public record NextTry(String step, boolean compensation, String args) {}

    public WorkflowReport {
        staysDone = List.copyOf(staysDone);
        awaitsVerdict = List.copyOf(awaitsVerdict);
        nextTries = List.copyOf(nextTries);
    }

    /** Returns this report without arguments, and perhaps without the values of its steps. */
    public WorkflowReport withoutArguments(boolean keepValues) {
        return new WorkflowReport(
                status.withCalls(
                        call ->
                                call.withDetails(
                                        call.tries(),
                                        Optional.empty(),
                                        call.result().filter(any -> keepValues))),
                cause,
                staysDone,
                awaitsVerdict,
                trouble,
                remedy,
                List.of());
    }
}
