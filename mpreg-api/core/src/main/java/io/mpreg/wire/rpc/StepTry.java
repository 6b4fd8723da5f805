package io.mpreg.wire.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.wire.form.Form;
import java.util.List;
import java.util.Optional;

/**
 * The terms of one try of a workflow's step: the field {@code step} of {@code rpc.invoke}.
 *
 * @param run the same for all copies of one start of a workflow, and new if its id is used again
 * @param repeated the types of the refusals that the node will try again, so that they are not
 *     final
 * @param maxValueBytes the size of the largest value that the node can take and store
 * @param foreign whether the workflow is in another cluster, so that the provider cannot learn of
 *     its end
 * @param unless the compensations that lost nodes may have made. If one has a row, the step must be
 *     refused
 * @param onPurpose whether the workflow is undone only on purpose, so that a fault ends no step.
 *     Only nodes are told
 * @param settles whether the workflow has stopped, and calls the step only to learn its outcome
 * @param round the round of the step, after which its row is not needed; 0 in a workflow without
 *     stages
 * @param plans present for the call of a planning step
 */
public record StepTry(
        String run,
        Purpose purpose,
        List<String> repeated,
        long maxValueBytes,
        boolean foreign,
        List<Undo> unless,
        boolean onPurpose,
        boolean settles,
        int round,
        Optional<Planning> plans) {

    /** A type of the refusal which says that no try of a step has had an effect, or ever will. */
    public static final String NOT_DONE = CommandOutcome.Error.NOT_DONE;

    /** The type of the fault with which an inquiry says that only a person can tell. */
    public static final String UNKNOWN = "mpreg.UnknownOutcome";

    /** The form in the protocol. */
    public static final Form<StepTry> FORM =
            Form.builder(StepTry.class)
                    .omitPreset("unless", "onPurpose", "settles", "round")
                    .build();

    /** A compensation, by the parts of its row's key. */
    public record Undo(String command, String function) {}

    /**
     * The terms of a plan.
     *
     * @param stage the number of the stage that it begins
     * @param room the most steps that it may have
     * @param lineage the ids of its workflow, of the parent of that, and so on
     */
    public record Planning(int stage, int room, List<String> lineage) {
        public Planning {
            lineage = List.copyOf(lineage);
        }
    }

    /** The work that a try asks for. */
    public enum Purpose {
        /** The call of a forward step. */
        CALL,
        /** The call of a compensation. No refusal of it is final, and no step needs its value. */
        UNDO,
        /** An inquiry, which voids the step only if its function is declared to allow that. */
        INQUIRE,
        /** An inquiry for an operator's verdict, which voids any step that has no row. */
        VOID
    }

    public StepTry {
        repeated = List.copyOf(repeated);
        unless = List.copyOf(unless);
    }

    /** Creates the terms for a provider in the workflow's cluster. */
    public StepTry(String run, Purpose purpose, List<String> repeated, long maxValueBytes) {
        this(
                run,
                purpose,
                repeated,
                maxValueBytes,
                false,
                List.of(),
                false,
                false,
                0,
                Optional.empty());
    }

    /** Returns the terms of {@link Purpose#INQUIRE}. */
    public static StepTry inquiry(String run) {
        return new StepTry(run, Purpose.INQUIRE, List.of(), 0);
    }

    /** Returns the terms of {@link Purpose#VOID}. */
    public static StepTry voiding(String run) {
        return new StepTry(run, Purpose.VOID, List.of(), 0);
    }

    /**
     * Returns whether the try asks for the outcome of earlier ones, and must not run the function.
     */
    public boolean isInquiry() {
        return purpose == Purpose.INQUIRE || purpose == Purpose.VOID;
    }

    /** Returns whether a failure of this try is a refusal that ends its step. */
    public boolean endsWith(FunctionFailure failure) {
        return purpose == Purpose.CALL
                && failure.kind() == FunctionFailure.Kind.REFUSAL
                && repeated.stream()
                        .noneMatch(
                                type ->
                                        type.equalsIgnoreCase(ErrorCode.EXECUTION_FAILED.id())
                                                || FunctionFailure.includes(failure.types(), type));
    }

    /** Returns the terms that a provider gets, with its limit of the value. */
    public StepTry forProvider(long bytes) {
        return new StepTry(
                run,
                purpose,
                repeated,
                Math.min(bytes, maxValueBytes),
                foreign,
                unless,
                false,
                settles,
                round,
                plans);
    }

    /** Returns these terms as they arrive in another cluster. */
    public StepTry asForeign() {
        return new StepTry(
                run,
                purpose,
                repeated,
                maxValueBytes,
                true,
                unless,
                onPurpose,
                settles,
                round,
                plans);
    }

    /** Returns these terms for a step of a round. */
    public StepTry inRound(int number) {
        return new StepTry(
                run,
                purpose,
                repeated,
                maxValueBytes,
                foreign,
                unless,
                onPurpose,
                settles,
                number,
                plans);
    }
}
