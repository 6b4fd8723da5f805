package io.mpreg.engine.rpc.graph;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The commands of a request and their dependencies.
 *
 * @param commands the commands in request order
 * @param indexes the command indexes by name
 * @param events the awaited events
 * @param levels the command indexes of each level
 * @param compensations the calls that undo commands, by the indexes of those. Their own indexes
 *     continue those of the commands
 */
public record Graph(
        List<CommandPlan> commands,
        Map<String, Integer> indexes,
        List<EventPlan> events,
        List<List<Integer>> levels,
        Map<Integer, CommandPlan> compensations) {

    /** Returns the approximate heap size of the arguments in bytes. */
    public long weight() {
        long sum = 0;
        for (CommandPlan plan : commands) {
            for (Template arg : plan.args()) {
                sum += arg.weight();
            }
            for (Template arg : plan.kwargs().values()) {
                sum += arg.weight();
            }
        }
        return sum;
    }

    /** Returns the number of calls: the commands and their compensations. */
    public int calls() {
        return commands.size() + compensations.size();
    }

    /** Returns the command of a call: the call itself, or the one that it undoes. */
    public CommandPlan commandOf(CommandPlan call) {
        if (call.index() < commands.size()) {
            return call;
        }
        String name = call.name();
        return commands.get(
                Objects.requireNonNull(indexes.get(name.substring(0, name.lastIndexOf('.')))));
    }

    /** Returns the first of its fields for signals and conditions. Each needs a workflow. */
    public Optional<String> newerField() {
        for (CommandPlan plan : commands) {
            if (plan.plans()) {
                return Optional.of("resources");
            }
            if (plan.isBuiltIn() || !plan.conditions().isEmpty()) {
                return Optional.of(plan.isBuiltIn() ? "function" : "when");
            }
        }
        return awaitsSignals() ? Optional.of("$signal") : Optional.empty();
    }

    private boolean awaitsSignals() {
        return !events.isEmpty() && events.stream().anyMatch(EventPlan::isSignal);
    }

    /**
     * Returns the waits for the same pattern of the commands that precede that of a wait, the
     * earliest first.
     */
    public List<EventPlan> earlierWaitsLike(EventPlan wait) {
        BitSet earlier = new BitSet();
        ArrayDeque<Integer> pending = new ArrayDeque<>(commands.get(wait.command()).dependencies());
        while (!pending.isEmpty()) {
            int next = pending.remove();
            if (!earlier.get(next)) {
                earlier.set(next);
                pending.addAll(commands.get(next).dependencies());
            }
        }
        return events.stream()
                .filter(
                        other ->
                                earlier.get(other.command())
                                        && !other.isSignal()
                                        && other.pattern().equals(wait.pattern()))
                .sorted(Comparator.comparingInt(other -> commands.get(other.command()).level()))
                .toList();
    }

    /** Returns the planning step that ends its last stage. */
    public Optional<CommandPlan> planningStep() {
        return commands.isEmpty()
                ? Optional.empty()
                : Optional.of(commands.getLast()).filter(CommandPlan::plans);
    }

    public boolean hasChildren() {
        return isSaga() && commands.stream().anyMatch(CommandPlan::isChild);
    }

    /** Returns whether a failure or a cancellation has anything to undo. */
    public boolean isSaga() {
        return !compensations.isEmpty();
    }

    /** Returns the index of the named event, preferring the command's own; -1 if there is none. */
    public int event(CommandPlan plan, String name) {
        int elsewhere = -1;
        for (EventPlan event : events) {
            if (event.name().equals(name)) {
                if (event.command() == plan.index()) {
                    return event.index();
                }
                elsewhere = event.index();
            }
        }
        return elsewhere;
    }
}
