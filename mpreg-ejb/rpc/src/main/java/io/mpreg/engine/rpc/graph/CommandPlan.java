package io.mpreg.engine.rpc.graph;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.name.VersionConstraint;
import io.mpreg.wire.rpc.StagePlan;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A validated command and its edges in the request's graph.
 *
 * @param index the position among the request's commands
 * @param command the caller's original command
 * @param requirements the requirements on its provider
 * @param args the positional arguments
 * @param kwargs the named arguments
 * @param dependencies the indexes of the commands that it refers to
 * @param events the indexes of the events that it waits for
 * @param dependants the indexes of the commands that refer to it
 * @param level the length of its longest dependency chain
 * @param conditions those under which a workflow calls it
 */
public record CommandPlan(
        int index,
        Command command,
        Requirements requirements,
        List<Template> args,
        Map<String, Template> kwargs,
        List<Integer> dependencies,
        List<Integer> events,
        List<Integer> dependants,
        int level,
        List<StepCondition> conditions) {

    /** Creates a plan without conditions. */
    public CommandPlan(
            int index,
            Command command,
            Requirements requirements,
            List<Template> args,
            Map<String, Template> kwargs,
            List<Integer> dependencies,
            List<Integer> events,
            List<Integer> dependants,
            int level) {
        this(
                index,
                command,
                requirements,
                args,
                kwargs,
                dependencies,
                events,
                dependants,
                level,
                List.of());
    }

    /** Returns whether the node runs it itself, as a step of a workflow. */
    public boolean isBuiltIn() {
        return WorkflowFunctions.includes(command.function());
    }

    /** Returns whether its value is the next stage. */
    public boolean plans() {
        return StagePlan.plans(command);
    }

    /** Returns whether it starts a child. */
    public boolean isChild() {
        return is(WorkflowFunctions.CHILD);
    }

    /** Returns whether it only lets time pass. */
    public boolean isSleep() {
        return is(WorkflowFunctions.VALUE)
                && args.isEmpty()
                && events.isEmpty()
                && command.compensation().isEmpty();
    }

    public boolean is(String function) {
        return command.function().equals(function);
    }

    /** Returns whether an argument refers to the result of a command. */
    public boolean refersTo(String other) {
        return references().contains(other);
    }

    Set<String> references() {
        Set<String> names = new HashSet<>();
        Stream.concat(args.stream(), kwargs.values().stream())
                .forEach(arg -> arg.references(reference -> names.add(reference.name())));
        return names;
    }

    public String name() {
        return command.name();
    }

    /**
     * A command's requirements on its provider.
     *
     * @param topic the topic under which providers are registered; empty if the function name is
     *     not a valid topic
     */
    public record Requirements(
            String function,
            Optional<TopicName> topic,
            Optional<String> functionId,
            VersionConstraint versions,
            Set<String> resources,
            Optional<String> cluster) {}
}
