package io.mpreg.engine.rpc.graph;

import io.mpreg.api.rpc.Command;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.name.VersionConstraint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
        int level) {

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
