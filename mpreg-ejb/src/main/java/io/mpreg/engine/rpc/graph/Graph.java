package io.mpreg.engine.rpc.graph;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A request's commands and what each waits for.
 *
 * @param commands the commands
 * @param indexes the commands' indexes by name
 * @param events the events that commands wait for
 * @param levels the commands' indexes, level by level
 */
public record Graph(
        List<CommandPlan> commands,
        Map<String, Integer> indexes,
        List<EventPlan> events,
        List<List<Integer>> levels) {

    /** About how many bytes of memory the arguments take. */
    public long weight() {
        long sum = 0;
        for (CommandPlan step : commands) {
            for (Template arg : step.args()) {
                sum += arg.weight();
            }
            for (Template arg : step.kwargs().values()) {
                sum += arg.weight();
            }
        }
        return sum;
    }

    /** The level of each command. */
    public Map<String, Integer> levelsByName() {
        Map<String, Integer> byName = new HashMap<>();
        commands.forEach(step -> byName.put(step.name(), step.level()));
        return byName;
    }

    /** The event that a name means in a command, else -1. */
    public int event(CommandPlan step, String name) {
        int elsewhere = -1;
        for (EventPlan event : events) {
            if (event.name().equals(name)) {
                if (event.command() == step.index()) {
                    return event.index();
                }
                elsewhere = event.index();
            }
        }
        return elsewhere;
    }
}
