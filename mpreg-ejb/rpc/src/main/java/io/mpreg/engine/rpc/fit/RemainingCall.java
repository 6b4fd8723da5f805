package io.mpreg.engine.rpc.fit;

import io.mpreg.api.Payload;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Template;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.LatestStep;
import io.mpreg.wire.name.VersionConstraint;
import io.mpreg.wire.rpc.JsonKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A step or compensation that a workflow may still call. It has no values, so most workflows of a
 * kind have equal ones.
 */
record RemainingCall(
        String kind,
        String step,
        String function,
        VersionConstraint versions,
        List<JsonKind> args,
        Map<String, JsonKind> kwargs) {

    /** Returns those of a workflow that go to the applications of this cluster. */
    static List<RemainingCall> allOf(String kind, History history) {
        List<RemainingCall> all = new ArrayList<>();
        for (int call = 0; call < history.graph.calls(); call++) {
            CommandPlan plan = history.plan(call);
            Fact.Outcome ofStep = history.outcome(history.graph.commandOf(plan).index());
            if (history.outcome(call) == null
                    && (ofStep == null || (ofStep.effect() && !history.isSettled()))
                    && !plan.isBuiltIn()
                    && plan.requirements().cluster().isEmpty()) {
                all.add(of(kind, history.edited(plan), history));
            }
        }
        return all;
    }

    static RemainingCall of(String kind, CommandPlan plan, History history) {
        return of(
                kind,
                history.round.isStaged() ? LatestStep.nameOf(plan) : plan.name(),
                plan,
                reference -> known(reference, history));
    }

    /** Creates a call. The function gives the kinds of the values to which it refers. */
    static RemainingCall of(
            String kind,
            String step,
            CommandPlan plan,
            Function<Template.Reference, JsonKind> values) {
        Map<String, JsonKind> kwargs = new HashMap<>();
        plan.kwargs().forEach((name, arg) -> kwargs.put(name, json(arg, values)));
        return new RemainingCall(
                kind,
                step,
                plan.requirements().function(),
                plan.requirements().versions(),
                plan.args().stream().map(arg -> json(arg, values)).toList(),
                Map.copyOf(kwargs));
    }

    private static JsonKind json(Template argument, Function<Template.Reference, JsonKind> values) {
        if (argument instanceof Template.Constant constant) {
            return JsonKind.of(constant.payload());
        }
        if (!(argument instanceof Template.Reference reference)) {
            return argument instanceof Template.Items ? JsonKind.LIST : JsonKind.OBJECT;
        }
        return values.apply(reference);
    }

    private static JsonKind known(Template.Reference reference, History history) {
        Integer step = history.graph.indexes().get(reference.name());
        Fact.Outcome end = step == null ? null : history.outcome(step);
        Payload value =
                end != null && end.succeeded() && reference.path().steps().isEmpty()
                        ? history.value(end.call()).cached()
                        : null;
        return value == null ? JsonKind.ANY : JsonKind.of(value);
    }
}
