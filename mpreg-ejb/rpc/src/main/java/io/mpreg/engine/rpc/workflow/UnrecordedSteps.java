package io.mpreg.engine.rpc.workflow;

import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Waits;
import java.util.BitSet;
import java.util.Comparator;
import java.util.function.Predicate;

/**
 * The steps that absent nodes may have made before a recovery, which has gone on without their
 * records. A workflow that goes on makes them again, and finds their rows. One that stops has to
 * doubt them all, or it would leave their effects behind.
 *
 * @param until the time of the recovery, by the workflow's clock
 */
record UnrecordedSteps(History history, Waits waits, long until) {

    /**
     * Returns the steps without an outcome that could have begun in time, if those before them had
     * taken none.
     *
     * @param isInDoubt tells it for a step whose dependencies have their outcomes
     */
    BitSet find(Predicate<CommandPlan> isInDoubt) {
        BitSet found = new BitSet();
        if (until < history.since) {
            return found;
        }
        long[] starts = new long[history.graph.commands().size()];
        for (CommandPlan step :
                history.graph.commands().stream()
                        .sorted(Comparator.comparingInt(CommandPlan::level))
                        .toList()) {
            long ready = history.since;
            for (int before : step.dependencies()) {
                ready = Math.max(ready, found.get(before) ? starts[before] : succeededAt(before));
            }
            int index = step.index();
            starts[index] = ready == Waits.NEVER ? ready : waits.startAt(step, ready);
            found.set(
                    index,
                    history.outcome(index) == null
                            && starts[index] <= until
                            && (history.pause(index) == null || isInDoubt.test(step)));
        }
        return found;
    }

    private long succeededAt(int step) {
        Fact.Outcome outcome = history.outcome(step);
        return outcome != null && outcome.succeeded() ? outcome.at() : Waits.NEVER;
    }

    /** Returns whether a stop has doubted a step, and none of those before it has failed since. */
    boolean staysInDoubt(CommandPlan step) {
        Fact.Stop stop = history.stop();
        return until >= history.since
                && stop != null
                && stop.unsettled().contains(step.index())
                && step.dependencies().stream()
                        .map(history::outcome)
                        .allMatch(outcome -> outcome == null || outcome.succeeded());
    }
}
