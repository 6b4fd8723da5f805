package io.mpreg.api.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.workflow.Stage;
import io.mpreg.wire.rpc.StagePlan;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The try of a planning step on this thread. It turns the returned {@link Stage} into the step's
 * value, which a node checks before the step commits. Applications do not use it.
 *
 * <p><b>Threads.</b> Each thread has its own call.
 *
 * @since 0.6
 */
public final class PlanningCall {

    private static final ThreadLocal<@Nullable PlanningCall> RUNNING = new ThreadLocal<>();

    /** A flow that the step has begun. */
    public interface Draft {

        /** Returns whether the flow has ended with a stage. */
        boolean yields(Stage stage);

        /** Returns whether it has steps, and was not given up. */
        boolean hasSteps();

        /** Returns its plan, or refuses it. */
        Payload checkedPlan();
    }

    private final StepTry.Planning terms;
    private final List<Draft> drafts = new ArrayList<>(1);
    private final List<Map.Entry<String, BooleanSupplier>> defined = new ArrayList<>(0);

    private PlanningCall(StepTry.Planning terms) {
        this.terms = terms;
    }

    /** Calls the method of a planning step, and returns its plan. */
    public static Payload run(StepTry.Planning terms, Callable<?> method) throws Exception {
        PlanningCall outer = RUNNING.get();
        PlanningCall call = new PlanningCall(terms);
        RUNNING.set(call);
        try {
            return call.planOf(method.call());
        } finally {
            RUNNING.set(outer);
        }
    }

    /** Returns the call on this thread, or refuses to plan without one. */
    public static PlanningCall current() {
        PlanningCall call = RUNNING.get();
        if (call == null) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "no planning step runs on this thread; let a workflow of edition 0.5 or later call the method with then or repeat");
        }
        return call;
    }

    /**
     * Lets the planning step on this thread, if there is one, fail unless a workflow that it
     * defines is used.
     */
    public static void watch(String workflow, BooleanSupplier isUsed) {
        PlanningCall call = RUNNING.get();
        if (call != null) {
            call.defined.add(Map.entry(workflow, isUsed));
        }
    }

    public StepTry.Planning terms() {
        return terms;
    }

    public void add(Draft draft) {
        drafts.add(draft);
    }

    private Payload planOf(@Nullable Object value) {
        if (!(value instanceof Stage stage)) {
            throw refusal(
                    "it has returned "
                            + (value == null ? "null" : "no Stage")
                            + "; return Stage.END to end the workflow");
        }
        if (drafts.stream().anyMatch(draft -> draft.hasSteps() && !draft.yields(stage))) {
            throw refusal(
                    "it has defined steps that it does not return; return next.last(), next.then(...) or next.repeat(...), or call next.discard()");
        }
        Payload plan =
                stage.equals(Stage.END)
                        ? StagePlan.END
                        : drafts.stream()
                                .filter(draft -> draft.yields(stage))
                                .findFirst()
                                .orElseThrow(
                                        () ->
                                                refusal(
                                                        "its stage does not come from workflows().next() in this call"))
                                .checkedPlan();
        for (Map.Entry<String, BooleanSupplier> flow : defined) {
            if (!flow.getValue().getAsBoolean()) {
                throw refusal(
                        "it has defined workflow '"
                                + LogText.of(flow.getKey())
                                + "' and dropped it; pass it to next.child(...), or call its start() or discard()");
            }
        }
        return plan;
    }

    private static MpregException refusal(String reason) {
        return MpregException.of(
                ErrorCode.BAD_GRAPH,
                "the planning step has no plan: " + reason,
                Map.of("command", "", "path", "commands"));
    }
}
