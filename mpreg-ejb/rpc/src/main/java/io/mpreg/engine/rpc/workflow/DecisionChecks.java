package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.EventDependency.Operator;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.fit.DeployedFunctions;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.graph.LazyJson;
import io.mpreg.engine.rpc.graph.Template;
import io.mpreg.engine.rpc.graph.ValuePath;
import io.mpreg.engine.rpc.history.ArgumentEdits;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Waits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The checks of an operator's decisions, and of the values that they put into a workflow. Not
 * thread-safe.
 *
 * @param maxBytes the room for a value in a record
 */
record DecisionChecks(
        History history,
        LoadedCall workflow,
        Permissions by,
        DeployedFunctions functions,
        long maxBytes) {

    /**
     * Refuses an operator to whom the rules deny a call that an edit or a verdict lets go on. A
     * private function passes, as long as it gets only its starter's arguments.
     */
    void authorize(CommandPlan call) {
        for (CommandPlan reached : reachedFrom(call)) {
            String function = reached.command().function();
            if (!reached.isBuiltIn()
                    || function.equals(WorkflowFunctions.SIGNAL)
                    || function.equals(WorkflowFunctions.CANCEL)) {
                by.authorize(Action.CALL, function);
            }
        }
    }

    /**
     * Refuses an operator who could not make a call alone, nor those that use its result. They are
     * made with the rights of the workflow's starter, which the operator must not borrow.
     */
    private void authorizeArguments(CommandPlan call) {
        Permissions starter = workflow.caller().permissions();
        CallRights.authorizeArguments(by, starter.caller(), call.command().function());
        for (CommandPlan fed : fedBy(call)) {
            if (!fed.isBuiltIn()) {
                CallRights.authorizeCall(by, starter, fed.command().function());
            }
            signalOf(fed).ifPresent(name -> CallRights.authorizeSignalName(by, name));
        }
    }

    /** Returns a call, and the calls that use its result or a result of theirs. */
    private List<CommandPlan> fedBy(CommandPlan call) {
        List<CommandPlan> fed = new ArrayList<>(List.of(call));
        BitSet seen = new BitSet();
        List<CommandPlan> reached = reachedFrom(call);
        for (int i = 0; i < fed.size(); i++) {
            for (CommandPlan user : reached) {
                if (!seen.get(user.index())
                        && !pathsInto(fed.get(i), history.edited(user)).isEmpty()) {
                    seen.set(user.index());
                    fed.add(user);
                }
            }
        }
        return fed;
    }

    /** Refuses an operator who may not send a signal or an event that a call still waits for. */
    void authorizeSkip(CommandPlan call, Waits waits) {
        for (int index : call.events()) {
            EventPlan event = history.graph.events().get(index);
            if (!waits.isOpen(index)) {
                continue;
            }
            if (event.isSignal()) {
                CallRights.authorizeSignal(
                        by, event.spec().pattern(), workflow.stored().caller(), workflow.guarded());
            } else {
                CallRights.authorizeEvent(by, event.pattern());
            }
        }
    }

    /** Returns the name of the signal that a step sends, if it is a constant. */
    private static Optional<String> signalOf(CommandPlan step) {
        return step.command().function().equals(WorkflowFunctions.SIGNAL)
                        && step.args().size() > 1
                        && step.args().get(1) instanceof Template.Constant name
                ? BuiltInSteps.name(name.payload())
                : Optional.empty();
    }

    /** Returns a call, the steps after it, and the compensations of all these. */
    private List<CommandPlan> reachedFrom(CommandPlan call) {
        if (!history.isCommand(call.index())) {
            return List.of(call);
        }
        List<CommandPlan> reached = new ArrayList<>();
        BitSet seen = new BitSet();
        ArrayDeque<Integer> pending = new ArrayDeque<>(List.of(call.index()));
        while (!pending.isEmpty()) {
            int step = pending.remove();
            if (!seen.get(step)) {
                seen.set(step);
                reached.add(history.plan(step));
                Optional.ofNullable(history.graph.compensations().get(step))
                        .ifPresent(reached::add);
                pending.addAll(history.plan(step).dependants());
            }
        }
        return reached;
    }

    /** Refuses arguments that the operator may not choose, or that the function cannot take. */
    void checkArguments(CommandPlan call, ArgumentEdits edits) {
        authorizeArguments(call);
        checkSize(edits.encode());
        functions
                .misfit(edits.applyTo(call), history)
                .ifPresent(
                        reason -> {
                            throw MpregRequestException.field("args", "after this edit, " + reason);
                        });
    }

    /**
     * Refuses a value that the function cannot have returned, or that later calls cannot or may not
     * use.
     */
    void checkValue(CommandPlan call, Payload value) {
        checkSize(value);
        functions
                .resultMisfit(call, value)
                .ifPresent(
                        reason -> {
                            throw MpregRequestException.field("payload", reason);
                        });
        LazyJson json = new LazyJson(value);
        for (CommandPlan user : reachedFrom(call)) {
            if (history.outcome(history.graph.commandOf(user).index()) == null) {
                List<ValuePath> paths = pathsInto(call, history.edited(user));
                if (!paths.isEmpty()) {
                    authorizeArguments(user);
                }
                paths.forEach(path -> checkField(json, path, user));
                if (!paths.isEmpty()
                        && value.equals(Payload.NULL)
                        && functions.returnsValue(call)) {
                    throw MpregRequestException.field(
                            "payload",
                            "step '"
                                    + user.name()
                                    + "' uses the value, so give one; to pass null, edit the arguments of that step first");
                }
            }
        }
    }

    private static List<ValuePath> pathsInto(CommandPlan call, CommandPlan user) {
        List<ValuePath> paths = new ArrayList<>();
        Stream.concat(user.args().stream(), user.kwargs().values().stream())
                .forEach(
                        arg ->
                                arg.references(
                                        reference -> {
                                            if (reference.name().equals(call.name())) {
                                                paths.add(reference.path());
                                            }
                                        }));
        user.conditions().stream()
                .filter(
                        when ->
                                when.on() == call.index()
                                        && when.test().operator() != Operator.EXISTS)
                .forEach(when -> paths.add(when.test().field()));
        return paths;
    }

    /* A function may leave out a field that is null. A person has more likely misspelt it. */
    private static void checkField(LazyJson value, ValuePath path, CommandPlan user) {
        try {
            var unused = value.at(path);
            if (!path.steps().isEmpty()
                    && path.steps().get(0) instanceof String name
                    && value.field(name).isEmpty()) {
                throw unusable(path, user, "the value has no field '" + name + "'");
            }
        } catch (ValuePath.Missing e) {
            throw unusable(path, user, String.valueOf(e.getMessage()));
        }
    }

    private static MpregException unusable(ValuePath path, CommandPlan user, String reason) {
        return MpregRequestException.field(
                "payload",
                "step '"
                        + user.name()
                        + "' uses '"
                        + path
                        + "', but "
                        + reason
                        + "; give that field, even if it is null");
    }

    /** Refuses a value that does not fit into a record. */
    void checkSize(Payload value) {
        if (value.size() > maxBytes) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "the decision has "
                            + value.size()
                            + " bytes, and "
                            + maxBytes
                            + " fit into a record; see mpreg.journal.segment-size");
        }
    }
}
