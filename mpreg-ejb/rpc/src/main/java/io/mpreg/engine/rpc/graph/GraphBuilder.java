package io.mpreg.engine.rpc.graph;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.name.NameCharacters;
import io.mpreg.wire.name.VersionConstraint;
import io.mpreg.wire.rpc.FlowFields;
import io.mpreg.wire.rpc.StagePlan;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The builder and validator of one request's graph. Not thread-safe. */
public final class GraphBuilder {

    /** The limit that lets two names of any characters fit into one topic. */
    private static final int MAX_NAME_LENGTH = 100;

    private final List<Command> commands;
    private final ClientContext caller;
    private final boolean absentIsNull;
    private final EventPlanner eventPlans;
    private final Map<String, Integer> indexes = new HashMap<>();
    private final List<EventPlan> events = new ArrayList<>();
    private final List<List<Template>> args = new ArrayList<>();
    private final List<Map<String, Template>> kwargs = new ArrayList<>();
    private final List<TreeSet<Integer>> needs = new ArrayList<>();
    private final List<TreeSet<Integer>> waits = new ArrayList<>();
    private final List<List<Integer>> dependants = new ArrayList<>();

    private GraphBuilder(RpcSettings settings, RpcRequest request, ClientContext caller) {
        this.commands = request.commands();
        this.absentIsNull = FlowFields.absentIsNull(request.headers());
        this.caller = caller;
        this.eventPlans = new EventPlanner(settings, caller);
    }

    /** Builds the graph of the commands, or refuses them. */
    public static Graph of(RpcSettings settings, RpcRequest request, ClientContext caller) {
        return of(settings, request, caller, List.of());
    }

    /** Does the same for the child of some workflows. */
    static Graph of(
            RpcSettings settings, RpcRequest request, ClientContext caller, List<String> lineage) {
        List<Command> commands = request.commands();
        if (commands.size() > settings.maxCommands()) {
            throw MpregException.of(
                    ErrorCode.BAD_GRAPH,
                    "the request has "
                            + commands.size()
                            + " commands, at most "
                            + settings.maxCommands()
                            + " are allowed (mpreg.rpc.max-commands)",
                    Map.of("command", "", "path", "commands", "limit", settings.maxCommands()));
        }
        Graph graph = ofStored(settings, request, caller);
        graph.events().stream()
                .filter(event -> !event.isSignal())
                .forEach(event -> caller.permissions().authorizeSubscription(event.pattern()));
        StageRules.checkRequest(settings, request, graph, caller, lineage);
        return graph;
    }

    /**
     * Builds the graph of a stored request, which a lowered limit of commands does not end. Nor
     * does a lost right, which is checked for each event.
     */
    public static Graph ofStored(RpcSettings settings, RpcRequest request, ClientContext caller) {
        return new GraphBuilder(settings, request, caller).build();
    }

    static MpregException badGraph(String command, String path, String reason) {
        return MpregException.of(
                ErrorCode.BAD_GRAPH,
                "command '" + command + "'" + (path.isEmpty() ? "" : ", " + path) + ": " + reason,
                Map.of("command", command, "path", path));
    }

    private Graph build() {
        commands.forEach(this::name);
        for (int i = 0; i < commands.size(); i++) {
            declaredEvents(i, commands.get(i));
        }
        commands.forEach(this::arguments);
        commands.forEach(command -> dependants.add(new ArrayList<>()));
        for (int i = 0; i < commands.size(); i++) {
            link(i);
        }
        linkStages();
        int[] levels = levels();
        List<CommandPlan> plans = new ArrayList<>(commands.size());
        List<List<Integer>> byLevel = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            plans.add(plan(i, levels[i]));
            while (byLevel.size() <= levels[i]) {
                byLevel.add(new ArrayList<>());
            }
            byLevel.get(levels[i]).add(i);
        }
        Graph graph = new Graph(plans, indexes, events, byLevel, Map.of());
        for (int i = 0; i < commands.size(); i++) {
            if (commands.get(i).compensation().isPresent()) {
                return new CompensationPlanner(graph, caller, absentIsNull).plan();
            }
        }
        return graph;
    }

    private void name(Command command) {
        check(command);
        String name = command.name();
        if (indexes.putIfAbsent(name, indexes.size()) != null) {
            throw badGraph(name, "name", "another command of the request has the same name");
        }
    }

    /** Validates the parts of a command that do not depend on other commands. */
    static void check(Command command) {
        String name = command.name();
        if (name.isEmpty()) {
            throw badGraph(name, "name", "a command has no name");
        }
        if (NameCharacters.length(name) > MAX_NAME_LENGTH) {
            throw badGraph(
                    name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)),
                    "name",
                    "a name has at most "
                            + MAX_NAME_LENGTH
                            + " characters, not "
                            + NameCharacters.shownLength(name));
        }
        int invalid = NameCharacters.firstInvalid(name, "_-");
        if (invalid >= 0) {
            throw badGraph(
                    name,
                    "name",
                    "a name consists of letters, digits, '_' and '-', not "
                            + Character.toString(name.codePointAt(invalid)));
        }
        if (command.function().isEmpty()) {
            throw badGraph(name, "function", "it names no function");
        }
        command.timeout().ifPresent(time -> positive(name, time));
        if (command.delay().isNegative()) {
            throw MpregRequestException.field(
                    "delay", "of command '" + name + "' must not be negative");
        }
        command.retry().ifPresent(rule -> RetryRules.check(name, rule));
    }

    private static void positive(String command, Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw MpregRequestException.field(
                    "timeout", "of command '" + command + "' must be positive, was " + timeout);
        }
    }

    private void declaredEvents(int index, Command command) {
        TreeSet<Integer> own = new TreeSet<>();
        for (int i = 0; i < command.after().size(); i++) {
            EventDependency event = command.after().get(i);
            String path = "after[" + i + "]";
            if (event.name().isEmpty()) {
                throw badGraph(command.name(), path, "the dependency has no name");
            }
            if (event.name().length() > MAX_NAME_LENGTH) {
                throw badGraph(
                        command.name(),
                        path,
                        "the name of a dependency has at most " + MAX_NAME_LENGTH + " characters");
            }
            if (indexes.containsKey(event.name())) {
                throw badGraph(
                        command.name(), path, "a command is named '" + event.name() + "' as well");
            }
            for (int earlier : own) {
                if (events.get(earlier).name().equals(event.name())) {
                    throw badGraph(
                            command.name(),
                            path,
                            "another dependency is named '" + event.name() + "'");
                }
            }
            own.add(events.size());
            events.add(eventPlans.of(events.size(), index, command.name(), path, event));
        }
        waits.add(own);
    }

    private void arguments(Command command) {
        int index = args.size();
        EventReferences referred =
                new EventReferences(command.name(), (place, event) -> event(index, place, event));
        TemplateParser templates = new TemplateParser(caller, absentIsNull, referred);
        List<Template> positional = new ArrayList<>(command.args().size());
        for (int i = 0; i < command.args().size(); i++) {
            Template argument =
                    templates.of(command.name(), "args[" + i + "]", command.args().get(i));
            positional.add(
                    command.function().equals(WorkflowFunctions.EITHER)
                            ? path(command.name(), "args[" + i + "]", argument)
                            : argument);
        }
        args.add(positional);
        Map<String, Template> named = new LinkedHashMap<>();
        command.kwargs()
                .forEach(
                        (name, value) ->
                                named.put(
                                        name,
                                        templates.of(command.name(), "kwargs." + name, value)));
        kwargs.add(named);
    }

    /* The paths are names and no references, because a node of 0.5.0 would skip the step with them. */
    private static Template path(String command, String place, Template name) {
        return new Template.Reference(
                name.text()
                        .orElseThrow(
                                () -> badGraph(command, place, "it must be the name of a step")),
                ValuePath.WHOLE,
                place);
    }

    /** Adds the event that an argument refers to and returns its generated name. */
    private String event(int index, String place, Ref event) {
        int number = events.size();
        String name = "event-" + number;
        while (isTaken(name)) {
            name = "event-" + ++number;
        }
        waits.get(index).add(events.size());
        events.add(
                eventPlans.of(
                        events.size(),
                        index,
                        commands.get(index).name(),
                        place,
                        EventReferences.dependency(name, event)));
        return name;
    }

    private boolean isTaken(String name) {
        return indexes.containsKey(name)
                || events.stream().anyMatch(event -> event.name().equals(name));
    }

    private void link(int index) {
        TreeSet<Integer> needed = new TreeSet<>();
        needs.add(needed);
        args.get(index).forEach(arg -> arg.references(r -> link(index, needed, r)));
        kwargs.get(index).values().forEach(arg -> arg.references(r -> link(index, needed, r)));
        Command command = commands.get(index);
        for (String name : command.follows()) {
            Integer other = indexes.get(name);
            if (other == null || other == index) {
                throw badGraph(
                        command.name(),
                        "follows",
                        other == null
                                ? "it follows '" + name + "', but no command has that name"
                                : "it follows itself");
            }
            needed.add(other);
        }
        conditions(command).forEach(condition -> needed.add(condition.on()));
        needed.forEach(other -> dependants.get(other).add(index));
    }

    private void link(int index, Set<Integer> needed, Template.Reference reference) {
        String command = commands.get(index).name();
        String target = reference.name();
        for (int own : waits.get(index)) {
            if (events.get(own).name().equals(target)) {
                return;
            }
        }
        Integer other = indexes.get(target);
        if (other != null) {
            if (other == index) {
                throw badGraph(command, reference.place(), "it refers to itself");
            }
            needed.add(other);
            return;
        }
        List<EventPlan> elsewhere =
                events.stream().filter(event -> event.name().equals(target)).toList();
        if (elsewhere.size() != 1) {
            throw badGraph(
                    command,
                    reference.place(),
                    elsewhere.isEmpty()
                            ? "it refers to '" + target + "', but no command has that name"
                            : "it refers to '" + target + "', which several commands wait for");
        }
        waits.get(index).add(elsewhere.get(0).index());
    }

    /** Lets the step that ends a stage follow all others of it, and precede all of the next. */
    private void linkStages() {
        int first = 0;
        for (int i = 0; i < commands.size(); i++) {
            int step = i;
            boolean endsStage =
                    StagePlan.plans(commands.get(step))
                            || commands.get(step).function().equals(WorkflowFunctions.AWAIT_PARENT);
            for (int earlier = first; endsStage && earlier < step; earlier++) {
                if (dependants.get(earlier).stream().noneMatch(next -> next <= step)) {
                    addEdge(earlier, step);
                }
            }
            if (first > 0 && needs.get(step).ceiling(first - 1) == null) {
                addEdge(first - 1, step);
            }
            first = endsStage ? step + 1 : first;
        }
    }

    private void addEdge(int from, int to) {
        needs.get(to).add(from);
        dependants.get(from).add(to);
    }

    private int[] levels() {
        int size = commands.size();
        int[] missing = new int[size];
        int[] levels = new int[size];
        ArrayDeque<Integer> free = new ArrayDeque<>();
        for (int i = 0; i < size; i++) {
            missing[i] = needs.get(i).size();
            if (missing[i] == 0) {
                free.add(i);
            }
        }
        int done = 0;
        while (!free.isEmpty()) {
            int next = free.poll();
            done++;
            for (int dependant : dependants.get(next)) {
                levels[dependant] = Math.max(levels[dependant], levels[next] + 1);
                if (--missing[dependant] == 0) {
                    free.add(dependant);
                }
            }
        }
        if (done < size) {
            throw cycle(missing);
        }
        return levels;
    }

    private MpregException cycle(int[] missing) {
        int at = 0;
        while (missing[at] == 0) {
            at++;
        }
        // Every remaining command depends on another remaining command, so this walk reaches a
        // cycle.
        List<Integer> walk = new ArrayList<>();
        while (!walk.contains(at)) {
            walk.add(at);
            at = needs.get(at).stream().filter(n -> missing[n] > 0).findFirst().orElseThrow();
        }
        walk.add(at);
        List<Integer> cycle = walk.subList(walk.indexOf(at), walk.size());
        List<String> names = cycle.stream().map(i -> commands.get(i).name()).toList();
        return badGraph(
                names.get(0),
                String.join(" -> ", names),
                "it depends on itself through other commands");
    }

    private CommandPlan plan(int index, int level) {
        Command command = commands.get(index);
        return new CommandPlan(
                index,
                command,
                requirements(command),
                args.get(index),
                kwargs.get(index),
                List.copyOf(needs.get(index)),
                List.copyOf(waits.get(index)),
                dependants.get(index),
                level,
                conditions(command));
    }

    private List<StepCondition> conditions(Command command) {
        return command.conditions().isEmpty()
                ? List.of()
                : command.conditions().stream()
                        .map(one -> StepCondition.of(command, one, indexes, caller, absentIsNull))
                        .toList();
    }

    static CommandPlan.Requirements requirements(Command command) {
        Optional<TopicName> topic;
        try {
            topic = Optional.of(TopicName.of(command.function()));
        } catch (MpregRequestException e) {
            topic = Optional.empty();
        }
        return new CommandPlan.Requirements(
                command.function(),
                topic,
                command.functionId(),
                VersionConstraint.parse(
                        "commands[" + command.name() + "].version", command.version()),
                StagePlan.providerResources(command),
                command.targetCluster());
    }
}
