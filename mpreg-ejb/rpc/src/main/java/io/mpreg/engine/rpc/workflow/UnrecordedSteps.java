package io.mpreg.engine.rpc.workflow;

import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.wire.rpc.StepTry;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The steps that absent nodes may have made or undone before a recovery, which has gone on without
 * their records. Only the rows in the providers' databases can tell, so this is for workflows that
 * are undone on purpose.
 *
 * <ul>
 *   <li>A workflow that stops asks for the rows of those steps, or it would leave effects behind.
 *   <li>One that goes on has its providers look for the rows of their compensations, or it would
 *       build on a step that is undone.
 * </ul>
 *
 * @param until the time of the recovery, by the workflow's clock
 */
record UnrecordedSteps(History history, Waits waits, long until) {

    /** The most compensations that one try names. The latest steps are undone first. */
    private static final int MAX_COMPENSATIONS = 64;

    private boolean isPossible() {
        return history.onPurpose && until >= history.round.past().earliest();
    }

    /** Returns whether a step could have begun before the recovery. */
    boolean includes(CommandPlan step) {
        return isPossible() && find().get(step.index());
    }

    /** Returns the compensations of the done steps among them. */
    List<StepTry.Undo> compensations() {
        if (!isPossible()) {
            return List.of();
        }
        BitSet found = find();
        return byLevel(Comparator.reverseOrder()).stream()
                .map(CommandPlan::index)
                .filter(step -> found.get(step) && history.outcome(step) != null)
                .map(history.graph.compensations()::get)
                .filter(undo -> undo != null)
                .limit(MAX_COMPENSATIONS)
                .map(undo -> new StepTry.Undo(undo.name(), undo.command().function()))
                .toList();
    }

    private List<CommandPlan> byLevel(Comparator<Integer> order) {
        return history.graph.commands().stream()
                .sorted(Comparator.comparing(CommandPlan::level, order))
                .toList();
    }

    /**
     * Returns the time at which a step that is done may have ended on a lost node, or else its real
     * end.
     */
    long earliestEnd(CommandPlan step) {
        long[] ends = new long[history.graph.commands().size()];
        return isPossible() && find(ends).get(step.index())
                ? ends[step.index()]
                : Objects.requireNonNull(history.outcome(step.index())).at();
    }

    private BitSet find() {
        return find(new long[history.graph.commands().size()]);
    }

    /* A step whose end is not known from before the recovery may have taken no time. */
    private BitSet find(long[] ends) {
        BitSet found = new BitSet();
        for (CommandPlan step : byLevel(Comparator.naturalOrder())) {
            long ready = history.round.past().earliest();
            for (int before : step.dependencies()) {
                ready = Math.max(ready, ends[before]);
            }
            long start = ready > until ? Waits.NEVER : waits.startAt(step, ready);
            found.set(step.index(), start <= Math.min(until, waits.deadline()));
            Fact.Outcome outcome = history.outcome(step.index());
            if (outcome != null && !outcome.succeeded()) {
                ends[step.index()] = Waits.NEVER;
            } else {
                ends[step.index()] =
                        outcome != null && outcome.at() <= until ? outcome.at() : start;
            }
        }
        return found;
    }
}
