package io.mpreg.engine.rpc.graph;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.engine.gate.ClientContext;
import java.util.Map;

/**
 * A condition under which a step is called.
 *
 * @param on the index of the command whose result it tests
 */
public record StepCondition(int on, ValueCondition test) {

    static StepCondition of(
            Command command,
            EventDependency.Condition condition,
            Map<String, Integer> indexes,
            ClientContext caller,
            boolean absentIsNull) {
        String path = condition.field();
        int end = ValuePath.endOfField(path, 0);
        Integer on = indexes.get(path.substring(0, end));
        if (on == null) {
            throw GraphBuilder.badGraph(
                    command.name(),
                    "when",
                    "the field '" + path + "' should begin with the name of a command");
        }
        try {
            return new StepCondition(
                    on,
                    ValueCondition.of(
                            "commands[" + command.name() + "].when",
                            ValuePath.parse(path.substring(end))
                                    .absentIsNull(
                                            absentIsNull
                                                    && condition.operator()
                                                            != EventDependency.Operator.EXISTS),
                            condition,
                            caller));
        } catch (ValuePath.Malformed e) {
            throw GraphBuilder.badGraph(
                    command.name(),
                    "when",
                    "the field '" + path + "' is malformed: " + e.getMessage());
        }
    }
}
