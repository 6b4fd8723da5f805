package io.mpreg.engine.rpc.graph;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency.Condition;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.Signal;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.wire.rpc.DeadSteps;
import io.mpreg.wire.rpc.StagePlan;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.rpc.TriggeredCalls;
import io.mpreg.wire.rpc.WorkflowOptions;
import io.mpreg.wire.text.LogText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The rules for the planning steps, children and paths of a request or a plan. A plan meets the
 * same rules before its step commits and when its workflow takes it.
 */
public final class StageRules {

    /** The name of the step with which a child waits for its parent. */
    public static final String AWAIT_PARENT = "await-parent";

    /** The most workflows in a line of parents and children. */
    private static final int MAX_DEPTH = 10;

    private final RpcSettings settings;
    private final ClientContext caller;
    private final List<String> lineage;
    private final Set<String> children = new HashSet<>();

    private StageRules(RpcSettings settings, ClientContext caller, List<String> lineage) {
        this.settings = settings;
        this.caller = caller;
        this.lineage = lineage;
    }

    /**
     * Checks the first stage of a workflow.
     *
     * @param ancestors the ids of its parent, of the parent of that, and so on
     */
    static void checkRequest(
            RpcSettings settings,
            RpcRequest request,
            Graph graph,
            ClientContext caller,
            List<String> ancestors) {
        // A listener copies the references of its workflow, but runs no step.
        if (!request.kind().equals(Optional.of(WorkflowFunctions.LISTENER))) {
            checkPaths(graph, has(request, caller, EditionOption.NO_DEAD_STEPS));
        }
        if (ancestors.isEmpty() && !isUsedBy(graph)) {
            return;
        }
        boolean staged = graph.planningStep().isPresent();
        if ((staged || graph.hasChildren() || !ancestors.isEmpty())
                && !(has(request, caller, EditionOption.UNDO_ON_PURPOSE)
                        && request.kind()
                                .filter(kind -> !WorkflowFunctions.serves(kind))
                                .isPresent())) {
            throw MpregRequestException.field(
                    "commands",
                    "a workflow with stages, children or a parent needs a 'kind' and '"
                            + WorkflowOptions.UNDO_ON_PURPOSE
                            + "'");
        }
        List<String> lineage = new ArrayList<>(ancestors);
        lineage.addFirst(request.requestId().orElse(""));
        StageRules rules = new StageRules(settings, caller, lineage);
        for (CommandPlan step : graph.commands()) {
            if ((staged && !StagePlan.plainName(step.name()).equals(step.name()))
                    || (!ancestors.isEmpty() && step.name().equals(AWAIT_PARENT))) {
                throw GraphBuilder.badGraph(step.name(), "name", "it is reserved for a later step");
            }
            rules.check(step, graph);
        }
    }

    /* The request of a caller in this process gets the options of its edition only when it is stored. */
    private static boolean has(RpcRequest request, ClientContext caller, EditionOption option) {
        return WorkflowOptions.has(request, option) || caller.codec().edition().has(option);
    }

    /** Returns whether a graph has a step that only release 0.6 can run. */
    public static boolean isUsedBy(Graph graph) {
        for (CommandPlan step : graph.commands()) {
            if (isUsedBy(step.command())) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether only release 0.6 can run a step. */
    public static boolean isUsedBy(Command step) {
        return StagePlan.plans(step)
                || step.function().equals(WorkflowFunctions.EITHER)
                || isOfFamily(step.function())
                || step.compensation().filter(undo -> isOfFamily(undo.function())).isPresent();
    }

    /** Returns whether a function is a step between a parent and a child. */
    public static boolean isOfFamily(String function) {
        return function.equals(WorkflowFunctions.CHILD)
                || function.equals(WorkflowFunctions.UNDO_CHILD)
                || function.equals(WorkflowFunctions.AWAIT_PARENT);
    }

    /** Reads the steps of a plan, or refuses more than its round has room for. */
    public static List<Command> read(Payload plan, StepTry.Planning terms) {
        List<Command> steps = StagePlan.read(plan);
        if (steps.size() > terms.room()) {
            throw StagePlan.tooLong(terms.room());
        }
        return steps;
    }

    /**
     * Checks the steps of a plan.
     *
     * @param steps those of the graph that the plan has
     */
    public static void checkPlan(
            RpcSettings settings,
            Graph graph,
            List<CommandPlan> steps,
            StepTry.Planning terms,
            ClientContext caller) {
        StageRules rules = new StageRules(settings, caller, terms.lineage());
        String prefix = StagePlan.prefix(terms.stage());
        for (CommandPlan step : steps) {
            if (!step.name().startsWith(prefix)) {
                throw GraphBuilder.badGraph(
                        step.name(), "name", "it must begin with '" + prefix + "'");
            }
            if (!step.events().stream().allMatch(event -> graph.events().get(event).isSignal())) {
                throw GraphBuilder.badGraph(
                        step.name(),
                        "after",
                        "a later stage would miss the events from before it; wait for a signal, or for the event in the first stage");
            }
            rules.check(step, graph);
        }
    }

    private void check(CommandPlan step, Graph graph) {
        Command command = step.command();
        if (step.plans()
                && (step.index() != graph.commands().size() - 1
                        || step.isBuiltIn()
                        || command.compensation().isPresent()
                        || command.targetCluster().isPresent()
                        || !command.conditions().isEmpty())) {
            throw GraphBuilder.badGraph(
                    step.name(),
                    "resources",
                    "a planning step is the last of its stage, calls an application of this cluster, and has no condition or compensation");
        }
        if (step.is(WorkflowFunctions.EITHER)
                && (step.args().isEmpty()
                        || !graph.indexes().keySet().containsAll(step.references()))) {
            throw GraphBuilder.badGraph(step.name(), "args", "they must be the names of steps");
        }
        if (step.isChild()) {
            checkChild(step);
        } else if (isOfFamily(command.function())
                || command.compensation().filter(undo -> isOfFamily(undo.function())).isPresent()) {
            throw GraphBuilder.badGraph(
                    step.name(), "function", "only the node calls it in this place");
        }
    }

    private void checkChild(CommandPlan step) {
        Command command = step.command();
        if (step.args().size() != 2
                || !(step.args().get(1) instanceof Template.Constant(Payload json))
                || command.compensation()
                        .filter(undo -> undo.function().equals(WorkflowFunctions.UNDO_CHILD))
                        .isEmpty()
                || command.retry().isPresent()
                || command.timeout().isPresent()) {
            throw GraphBuilder.badGraph(
                    step.name(),
                    "args",
                    "a child has the constant arguments id and request, the compensation "
                            + WorkflowFunctions.UNDO_CHILD
                            + ", and no retry or timeout");
        }
        RpcRequest child = StagePlan.child(json);
        String id =
                step.args()
                        .getFirst()
                        .text()
                        .filter(text -> child.requestId().equals(Optional.of(text)))
                        .orElseThrow(
                                () ->
                                        GraphBuilder.badGraph(
                                                step.name(),
                                                "args[0]",
                                                "it must be the id of the request"));
        if (lineage.contains(id) || !children.add(id)) {
            throw GraphBuilder.badGraph(
                    step.name(),
                    "args[0]",
                    "'"
                            + LogText.of(id)
                            + "' is the id of "
                            + (lineage.contains(id)
                                    ? "this workflow or one of its parents"
                                    : "another child")
                            + "; a child needs a new one");
        }
        if (lineage.size() >= MAX_DEPTH) {
            throw GraphBuilder.badGraph(
                    step.name(),
                    "args[1]",
                    "at most "
                            + MAX_DEPTH
                            + " workflows can be children of each other; use repeat for a loop");
        }
        IdRules.checkedRequestId(id);
        if (TriggeredCalls.includes(child)) {
            throw GraphBuilder.badGraph(
                    step.name(),
                    "args[0]",
                    "its form is reserved for the calls that publications cause");
        }
        child.kind().ifPresent(kind -> Signal.checkName("kind", kind));
        var unused = GraphBuilder.of(settings, child, caller, lineage);
    }

    private static void checkPaths(Graph graph, boolean strict) {
        if (graph.commands().stream().allMatch(step -> step.conditions().isEmpty())) {
            return;
        }
        Map<Condition, ValueCondition> tests = new HashMap<>();
        for (CommandPlan step : graph.commands()) {
            for (int i = 0; i < step.conditions().size(); i++) {
                tests.put(step.command().conditions().get(i), step.conditions().get(i).test());
            }
        }
        DeadSteps.check(
                graph.levels().stream()
                        .flatMap(List::stream)
                        .map(index -> graph.commands().get(index).command())
                        .toList(),
                step ->
                        graph.commands()
                                .get(Objects.requireNonNull(graph.indexes().get(step.name())))
                                .references(),
                condition -> {
                    // JSON does not tell whether a field can have fractions.
                    Object operand = Objects.requireNonNull(tests.get(condition)).operand();
                    return operand instanceof Number number
                            ? new BigDecimal(number.toString())
                            : operand;
                },
                strict);
    }
}
