package io.mpreg.api.workflow;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The stages of a workflow, with its parent and its children. A workflow without a planning step
 * has one stage.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param trail up to ten stages before the present one, oldest first
 * @param present the stage that runs, or in which the workflow has ended
 * @param parent the id of the workflow whose child it is
 * @param children those of the present round, in the order of their steps
 * @param roundIsFinal whether only sleeps are left before a {@code repeat}, so that no step of the
 *     present round is undone any more
 * @since 0.6
 */
public record WorkflowStages(
        List<Summary> trail,
        Summary present,
        Optional<String> parent,
        List<Child> children,
        boolean roundIsFinal) {

    public WorkflowStages {
        trail = List.copyOf(trail);
        children = List.copyOf(children);
    }

    /**
     * One stage.
     *
     * @param number its number from 1. From 2 on, the names of its steps begin with it, as in
     *     {@code s2-ship}
     * @param round the number of its round from 1, which each {@code repeat} raises
     * @param stepCount the number of its steps
     * @param steps their names; of more than five, the first four and the last
     * @param planningStep the name of its last step, if that plans the next stage
     */
    public record Summary(
            int number,
            int round,
            Instant begunAt,
            int stepCount,
            List<String> steps,
            Optional<String> planningStep) {
        public Summary {
            steps = List.copyOf(steps);
        }
    }

    /**
     * A child.
     *
     * @param step the name of the step that starts and awaits it
     */
    public record Child(String step, String requestId) {}
}
