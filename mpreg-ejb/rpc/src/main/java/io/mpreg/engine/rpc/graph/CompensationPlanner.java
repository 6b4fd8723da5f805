package io.mpreg.engine.rpc.graph;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.workflow.Compensation;
import io.mpreg.engine.gate.ClientContext;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The validator of a graph's compensations. Their arguments may refer only to values that are sure
 * to exist when their command has succeeded. Not thread-safe.
 */
final class CompensationPlanner {

    /** The ending of a compensation's name; no command's name has a dot. */
    private static final String SUFFIX = ".undo";

    private final Graph graph;
    private final ClientContext caller;
    private final boolean absentIsNull;

    /** For each command, itself and all commands that it follows, directly or not. */
    private final BitSet[] lineage;

    CompensationPlanner(Graph graph, ClientContext caller, boolean absentIsNull) {
        this.absentIsNull = absentIsNull;
        this.graph = graph;
        this.caller = caller;
        this.lineage = new BitSet[graph.commands().size()];
        for (List<Integer> level : graph.levels()) {
            for (int index : level) {
                BitSet own = new BitSet();
                own.set(index);
                graph.commands().get(index).dependencies().forEach(other -> own.or(lineage[other]));
                lineage[index] = own;
            }
        }
    }

    /** Returns the graph with its compensations. */
    Graph plan() {
        Map<Integer, CommandPlan> plans = new LinkedHashMap<>();
        for (CommandPlan command : graph.commands()) {
            int index = graph.commands().size() + plans.size();
            command.command()
                    .compensation()
                    .ifPresent(call -> plans.put(command.index(), plan(index, command, call)));
        }
        return new Graph(graph.commands(), graph.indexes(), graph.events(), graph.levels(), plans);
    }

    private CommandPlan plan(int index, CommandPlan undone, Compensation call) {
        String name = undone.name();
        if (call.function().isEmpty()) {
            throw GraphBuilder.badGraph(name, "compensate.function", "it names no function");
        }
        TemplateParser templates =
                new TemplateParser(
                        caller,
                        absentIsNull,
                        (place, event) -> {
                            throw GraphBuilder.badGraph(
                                    name, place, "a compensation cannot wait for an event");
                        });
        List<Template> args = new ArrayList<>();
        for (Object arg : call.args()) {
            args.add(templates.of(name, "compensate.args[" + args.size() + "]", arg));
        }
        Map<String, Template> kwargs = new LinkedHashMap<>();
        call.kwargs()
                .forEach(
                        (key, arg) ->
                                kwargs.put(
                                        key, templates.of(name, "compensate.kwargs." + key, arg)));
        Stream.concat(args.stream(), kwargs.values().stream())
                .forEach(arg -> arg.references(reference -> check(undone, reference)));

        Command command =
                Command.of(name + SUFFIX, call.function())
                        .resources(undone.command().resources().toArray(String[]::new));
        command = undone.command().targetCluster().map(command::targetCluster).orElse(command);
        command = undone.command().timeout().map(command::timeout).orElse(command);
        return new CommandPlan(
                index,
                command,
                GraphBuilder.requirements(command),
                args,
                kwargs,
                List.of(),
                List.of(),
                List.of(),
                undone.level());
    }

    private void check(CommandPlan undone, Template.Reference reference) {
        BitSet before = lineage[undone.index()];
        Integer command = graph.indexes().get(reference.name());
        int event = graph.event(undone, reference.name());
        boolean sure =
                command != null
                        ? before.get(command)
                        : before.stream()
                                .anyMatch(
                                        other ->
                                                graph.commands()
                                                        .get(other)
                                                        .events()
                                                        .contains(event));
        if (!sure) {
            throw GraphBuilder.badGraph(
                    undone.name(),
                    reference.place(),
                    "it refers to '"
                            + reference.name()
                            + "', but "
                            + (command == null && event < 0
                                    ? "no command has that name"
                                    : "the command does not wait for that, so it may have no value"));
        }
    }
}
