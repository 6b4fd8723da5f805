package io.mpreg.engine.rpc.history;

import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.graph.Graph;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * The steps that a record makes ready at once, so that it can carry their starts. A step that is
 * missing here gets a record of its own.
 */
public record ReadySteps(History history, Waits waits) {

    /**
     * Returns the steps from an index on that wait for nothing but the beginning of their stage.
     */
    public static List<CommandPlan> first(Graph graph, int from) {
        return graph.commands().stream()
                .skip(from)
                .filter(
                        step ->
                                step.dependencies().stream().allMatch(other -> other < from)
                                        && step.events().isEmpty()
                                        && step.command().delay().isZero()
                                        && step.command().notBefore().isEmpty())
                .toList();
    }

    /**
     * Returns the steps that wait for nothing but a fact.
     *
     * @param succeeds tells the steps whose success is being stored ahead of it
     */
    public List<CommandPlan> after(Fact fact, IntPredicate succeeds) {
        List<CommandPlan> ready = new ArrayList<>(1);
        if (fact instanceof Fact.Outcome outcome && outcome.succeeded()) {
            for (int next : history.plan(outcome.call()).dependants()) {
                if (isReady(history.plan(next), succeeds.or(step -> step == outcome.call()), -1)) {
                    ready.add(history.plan(next));
                }
            }
        } else if (fact instanceof Fact.Arrival arrival && waits.isOpen(arrival.event())) {
            EventPlan event = history.graph.events().get(arrival.event());
            CommandPlan step = history.plan(event.command());
            if (!event.isBatch() && isReady(step, succeeds, event.index())) {
                ready.add(step);
            }
        }
        return ready;
    }

    private boolean isReady(CommandPlan step, IntPredicate succeeds, int arriving) {
        for (int other : step.dependencies()) {
            if (!history.hasValue(other) && !succeeds.test(other)) {
                return false;
            }
        }
        for (int event : step.events()) {
            if (event != arriving && waits.closedAt(event) == Waits.NEVER) {
                return false;
            }
        }
        return history.outcome(step.index()) == null
                && !waits.isTimed(step)
                && waits.failure(step).isEmpty();
    }
}
