package io.mpreg.api.workflow;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.Command;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The value of a planning step: the steps that follow it. It commits with the rows of that step.
 * {@link WorkflowClient#next} begins one. Not thread-safe.
 *
 * <pre>{@code
 * public Stage chase(String invoice, int level, Payment payment) {
 *     if (payment != null) {
 *         return Stage.END;
 *     }
 *     Flow next = mpreg.workflows().next();
 *     return next.then(dunning::chase, invoice, level + 1, next.await(PAID, ofDays(7), null));
 * }
 * }</pre>
 *
 * @since 0.6
 */
public final class Stage {

    /** No further steps: the workflow has succeeded. */
    public static final Stage END = new Stage(null);

    /** Changes its planning step; null if it has none. */
    private final @Nullable Consumer<UnaryOperator<Command>> planningStep;

    Stage(@Nullable Consumer<UnaryOperator<Command>> planningStep) {
        this.planningStep = planningStep;
    }

    /** Limits the time of each try of the planning step that ends this stage. */
    public Stage timeout(Duration time) {
        return changed("timeout", step -> step.timeout(time));
    }

    /** Sets the rule by which the planning step that ends this stage is tried again. */
    public Stage retry(Retry rule) {
        return changed("retry", step -> step.retry(rule));
    }

    private Stage changed(String option, UnaryOperator<Command> change) {
        if (planningStep == null) {
            throw MpregRequestException.field(option, "this stage has no planning step");
        }
        planningStep.accept(change);
        return this;
    }
}
