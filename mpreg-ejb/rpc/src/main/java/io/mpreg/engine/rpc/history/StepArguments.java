package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.rpc.graph.CallArguments;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.LazyJson;
import io.mpreg.engine.rpc.graph.Template;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a workflow's calls, made from its stored values.
 *
 * @param gate checks their size
 */
public record StepArguments(History history, Waits waits, Gate gate) {

    /** Returns whether a failure of {@link #of} would come again at each try. */
    public static boolean isFinal(MpregException failure) {
        return failure.code() == ErrorCode.UNRESOLVABLE_REFERENCE
                || failure.code() == ErrorCode.PAYLOAD_TOO_LARGE
                || failure.code() == ErrorCode.BAD_REQUEST;
    }

    /** Resolves the references of a call whose turn has come. */
    public CallArguments of(CommandPlan plan) {
        plan.conditions().forEach(condition -> requireValue(plan, condition.on()));
        Map<String, LazyJson> values = new HashMap<>();
        try {
            return CallArguments.of(
                    plan,
                    name -> values.computeIfAbsent(name, first -> new LazyJson(value(plan, first))),
                    gate);
        } catch (Template.Unresolvable e) {
            throw unresolvable(plan, e.getMessage());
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
