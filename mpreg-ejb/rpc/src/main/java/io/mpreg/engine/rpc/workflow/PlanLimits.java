package io.mpreg.engine.rpc.workflow;

import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.history.Round;
import io.mpreg.engine.rpc.history.Verdicts;
import io.mpreg.wire.rpc.StagePlan;
import io.mpreg.wire.rpc.StepTry;

/**
 * The terms on which a planning step may plan.
 *
 * @param maxBytes the size of the largest plan. Those of a round are on the heap together, as one
 *     request is
 */
record PlanLimits(StepTry.Planning terms, long maxBytes) {

    /** The room in a record for the trail and the signals beside a plan. */
    private static final int PAST_BYTES = 32 << 10;

    static PlanLimits of(LoadedCall call, CommandPlan step, WorkflowStore store) {
        Round round = call.round();
        boolean continues = !StagePlan.repeats(step.command());
        int steps =
                store.services.host().settings().maxCommands()
                        - (continues ? round.commands().size() : 0);
        long record = store.records.maxBytes() - Verdicts.FACT_BYTES;
        long bytes =
                record - Math.min(PAST_BYTES, record / 2) - (continues ? round.planBytes() : 0);
        return new PlanLimits(
                new StepTry.Planning(
                        round.present().number() + 1, Math.max(0, steps), call.stored().lineage()),
                Math.max(StagePlan.END.size(), bytes));
    }
}
