package io.mpreg.wire.rpc;

import io.mpreg.api.Value;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.ExecutionSummary;
import io.mpreg.api.rpc.LevelResult;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.json.RawPaths;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of a result: the fields of the reply to {@code rpc.call}. The value of a command
 * with dependants is in its outcome instead of {@code results}.
 *
 * <p><b>Threads.</b> Thread-safe if its codec is.
 */
public final class ResultForm {

    /** The places of the commands' values in a result. */
    public static final RawPaths VALUES =
            RawPaths.of(
                    "results.*",
                    "outcomes.*.value",
                    "compensations.*.value",
                    "intermediate.results.*",
                    "intermediate.accumulated.*");

    private static final Form<ExecutionSummary> SUMMARY =
            Form.builder(ExecutionSummary.class).with(Double.class, FieldTypes.ROUNDED).build();

    private final ValueCodec codec;

    /** Creates a form whose results decode their values with the given codec. */
    public ResultForm(ValueCodec codec) {
        this.codec = codec;
    }

    /**
     * Writes the result of a submitted request, which always has its state, and names the steps
     * whose effects need attention.
     */
    public static Map<String, @Nullable Object> withState(RpcResult result) {
        Map<String, @Nullable Object> object = of(result);
        object.put("state", result.state().name());
        if (!result.succeeded() && !result.stepsDone().isEmpty()) {
            object.put("stepsDone", result.stepsDone());
        }
        List<String> unknown = result.stepsUnknown();
        if (!unknown.isEmpty()) {
            object.put("stepsUnknown", unknown);
        }
        return object;
    }

    /** Writes a result, with its state unless that is {@code SUCCEEDED}. */
    public static Map<String, @Nullable Object> of(RpcResult result) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        object.put("requestId", result.requestId());
        object.put("correlationId", result.correlationId());
        object.put("results", values(result.results()));
        Map<String, @Nullable Object> outcomes = new LinkedHashMap<>();
        result.outcomes()
                .forEach(
                        (name, outcome) ->
                                outcomes.put(
                                        name,
                                        outcome(outcome, !result.results().containsKey(name))));
        object.put("outcomes", outcomes);
        object.put("successRate", result.successRate());
        if (!result.compensations().isEmpty()) {
            Map<String, @Nullable Object> undone = new LinkedHashMap<>();
            result.compensations()
                    .forEach((name, outcome) -> undone.put(name, outcome(outcome, true)));
            object.put("compensations", undone);
        }
        if (!result.succeeded()) {
            object.put("state", result.state().name());
        }
        if (!result.intermediate().isEmpty()) {
            LevelForm levels = new LevelForm();
            object.put("intermediate", result.intermediate().stream().map(levels::of).toList());
        }
        result.summary().ifPresent(summary -> object.put("summary", SUMMARY.json(summary)));
        return object;
    }

    static Map<String, @Nullable Object> values(Map<String, Value> values) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        values.forEach((name, value) -> object.put(name, Payloads.toFrame(value.payload())));
        return object;
    }

    private static Map<String, @Nullable Object> outcome(CommandOutcome outcome, boolean inner) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        object.put("status", outcome.status().name());
        object.put("level", outcome.level());
        object.put("node", outcome.node());
        object.put("durationMs", Math.round(outcome.durationMs()));
        object.put("waitedMs", Math.round(outcome.waitedMs()));
        object.put("attempt", outcome.attempt());
        outcome.error().ifPresent(error -> object.put("error", error(error)));
        outcome.skippedBecause().ifPresent(command -> object.put("skippedBecause", command));
        outcome.usage().ifPresent(usage -> object.put("usage", RpcForms.USAGE.json(usage)));
        if (inner) {
            outcome.value().ifPresent(v -> object.put("value", Payloads.toFrame(v.payload())));
        }
        return object;
    }

    /** Writes the error of a command. */
    public static Map<String, Object> error(CommandOutcome.Error error) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("code", error.code());
        object.put("message", error.message());
        if (!error.type().isEmpty()) {
            object.put("type", error.type());
        }
        if (error.refusal()) {
            object.put("refusal", true);
        }
        return object;
    }

    /** Reads the error of a command. */
    public static CommandOutcome.Error error(Fields object) {
        return new CommandOutcome.Error(
                object.text("code", ""),
                object.text("message", ""),
                object.text("type", ""),
                object.flag("refusal"));
    }

    /** Reads a result. */
    public RpcResult result(Fields object) {
        Map<String, Value> results = values(object.object("results"));
        Map<String, CommandOutcome> outcomes = new LinkedHashMap<>();
        object.object("outcomes")
                .each(Fields::of)
                .forEach((name, fields) -> outcomes.put(name, outcome(fields, results.get(name))));
        RpcResult plain =
                new RpcResult(
                        object.text("requestId"),
                        object.text("correlationId", ""),
                        results,
                        outcomes,
                        object.number("successRate"),
                        levels(object.objects("intermediate"), outcomes),
                        object.optionalObject("summary").map(SUMMARY::read));
        if (!object.has("state")) {
            return plain;
        }
        Map<String, CommandOutcome> undone = new LinkedHashMap<>();
        object.object("compensations")
                .each(Fields::of)
                .forEach((name, fields) -> undone.put(name, outcome(fields, null)));
        return new RpcResult(
                plain.requestId(),
                plain.correlationId(),
                results,
                outcomes,
                plain.successRate(),
                plain.intermediate(),
                plain.summary(),
                object.choice("state", WorkflowState.class, plain.state()),
                undone);
    }

    private Map<String, Value> values(Fields object) {
        return object.each(tree -> new Value(Payloads.fromFrame(tree), codec));
    }

    private CommandOutcome outcome(Fields object, @Nullable Value result) {
        CommandStatus status = object.choice("status", CommandStatus.class, CommandStatus.FAILED);
        Value value =
                object.fields().containsKey("value")
                        ? new Value(object.payload("value"), codec)
                        : result;

        return new CommandOutcome(
                status,
                status == CommandStatus.SUCCEEDED ? Optional.ofNullable(value) : Optional.empty(),
                object.optionalObject("error").map(ResultForm::error),
                object.optionalText("skippedBecause"),
                object.integer("level"),
                object.text("node", ""),
                object.integer("attempt"),
                object.number("durationMs"),
                object.number("waitedMs"),
                object.optionalObject("usage").map(RpcForms.USAGE::read));
    }

    /*
     * Restores omitted results from the outcomes, and accumulated results from earlier levels.
     */
    private List<LevelResult> levels(List<Fields> objects, Map<String, CommandOutcome> outcomes) {
        List<LevelResult> levels = new ArrayList<>(objects.size());
        for (Fields object : objects) {
            Map<String, Value> results = new LinkedHashMap<>(values(object.object("results")));
            for (String name : object.texts("omitted")) {
                CommandOutcome outcome = outcomes.get(name);
                if (outcome != null) {
                    outcome.value().ifPresent(value -> results.put(name, value));
                }
            }
            double elapsed = object.number("elapsedMs");
            levels.add(
                    levels.isEmpty()
                            ? LevelResult.first(results, object.integer("totalLevels"), elapsed)
                            : levels.get(levels.size() - 1).next(results, elapsed));
        }
        return levels;
    }
}
