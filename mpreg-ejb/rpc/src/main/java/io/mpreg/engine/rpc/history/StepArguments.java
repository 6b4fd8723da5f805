package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.rpc.graph.CallArguments;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.LazyJson;
import io.mpreg.engine.rpc.graph.Template;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a workflow's calls, made from its stored values.
 *
 * @param gate checks their size
 */
public record StepArguments(History history, Waits waits, Gate gate) {
    /** The characters of all arguments in a report. */
    private static final int MAX_SHOWN = 256 << 10;

    /** Returns whether a failure of {@link #of} would come again at each try. */
    public static boolean isFinal(MpregException failure) {
        return failure.code() == ErrorCode.UNRESOLVABLE_REFERENCE
                || failure.code() == ErrorCode.PAYLOAD_TOO_LARGE
                || failure.code() == ErrorCode.BAD_REQUEST;
    }

    /** Resolves the references of a call whose turn has come. */
    public CallArguments of(CommandPlan plan) {
        plan.conditions().forEach(condition -> requireValue(plan, condition.on()));
        if (plan.is(WorkflowFunctions.EITHER)) {
            return new CallArguments(List.of(firstThatRan(plan)), Map.of());
        }
        Map<String, LazyJson> values = new HashMap<>();
        try {
            return CallArguments.of(
                    history.edited(plan),
                    name -> values.computeIfAbsent(name, first -> new LazyJson(value(plan, first))),
                    gate);
        } catch (Template.Unresolvable e) {
            throw unresolvable(plan, e.getMessage());
        }
    }

    private Payload firstThatRan(CommandPlan either) {
        List<String> paths = new ArrayList<>();
        either.args().forEach(path -> path.references(step -> paths.add(step.name())));
        for (String path : paths) {
            Fact.Outcome outcome =
                    history.outcome(Objects.requireNonNull(history.graph.indexes().get(path)));
            if (!Objects.requireNonNull(outcome).isOmitted()) {
                return value(either, path);
            }
        }
        throw unresolvable(
                either,
                "none of the steps "
                        + paths
                        + " has run, because their conditions leave this case out");
    }

    /** Returns the positional arguments of the paused calls, as far as they can be made. */
    public List<WorkflowReport.NextTry> nextTries() {
        List<WorkflowReport.NextTry> shown = new ArrayList<>();
        int room = MAX_SHOWN;
        for (int call : history.paused().toArray()) {
            CommandPlan plan = history.plan(call);
            String args = asJson(plan);
            room -= args.length();
            if (room < 0) {
                break;
            }
            if (!args.isEmpty()) {
                shown.add(
                        new WorkflowReport.NextTry(
                                history.graph.commandOf(plan).name(),
                                !history.isCommand(call),
                                args));
            }
        }
        return shown;
    }

    private String asJson(CommandPlan plan) {
        try {
            return plan.isBuiltIn()
                    ? ""
                    : new String(
                            Json.write(of(plan).args().stream().map(Payloads::toFrame).toList()),
                            StandardCharsets.UTF_8);
        } catch (MpregException e) {
            if (isFinal(e)) {
                return "";
            }
            throw e;
        }
    }

    private Payload value(CommandPlan plan, String name) {
        Integer step = history.graph.indexes().get(name);
        if (step != null) {
            requireValue(plan, step);
            return history.read(history.value(step));
        }
        // The references of a compensation stand in the name of the step that it undoes.
        int event = history.graph.event(history.graph.commandOf(plan), name);
        Fact.WaitEnd end = history.waitEnd(event);
        if (end != null && end.error().isPresent()) {
            throw unresolvable(plan, end.error().get().message());
        }
        return waits.value(event);
    }

    private void requireValue(CommandPlan plan, int step) {
        if (!history.hasValue(step)) {
            throw unresolvable(
                    plan,
                    "it refers to '"
                            + history.plan(step).name()
                            + "', whose value could not be stored");
        }
    }

    private static MpregException unresolvable(CommandPlan plan, @Nullable String reason) {
        return MpregException.of(
                ErrorCode.UNRESOLVABLE_REFERENCE, "step '" + plan.name() + "': " + reason);
    }
}
