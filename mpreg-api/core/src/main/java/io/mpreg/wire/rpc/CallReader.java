package io.mpreg.wire.rpc;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Priority;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.EventDependency.Strategy;
import io.mpreg.api.rpc.ProgressOptions;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Compensation;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Retry;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.json.RawPaths;
import io.mpreg.wire.name.TopicGrammar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The reader of the fields of {@code rpc.call}, in a request or in storage. Arguments are passed on
 * as raw bytes.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class CallReader {

    private static final RawPaths RAW =
            RawPaths.of("args", "kwargs", "compensate.args", "compensate.kwargs");

    private CallReader() {}

    /**
     * Reads a request. In that of a session, {@code commands} is raw JSON; a stored one is parsed
     * with {@code CallWriter.ARGUMENTS}.
     */
    public static RpcRequest request(Fields fields) {
        Optional<ProgressOptions> progress = progress(fields);
        return new RpcRequest(
                commands(fields).stream().map(CallReader::command).toList(),
                fields.optionalText("requestId"),
                fields.correlationId(),
                timeout(fields),
                fields.flag("intermediate"),
                fields.flag("summary"),
                progress.isPresent(),
                fields.choice("delivery", Guarantee.class, Guarantee.FIRE_AND_FORGET),
                fields.flag("cacheable"),
                fields.choice("priority", Priority.class, Priority.NORMAL),
                fields.optionalInstant("deadline"),
                Optional.empty(),
                progress.orElse(ProgressOptions.DEFAULTS),
                WorkflowOptions.read(fields),
                fields.optionalObject("onEnd").map(CallReader::target),
                fields.optionalText("kind"));
    }

    private static EndTarget target(Fields fields) {
        refuseOthers(fields, "queue", "topic");
        return new EndTarget(fields.optionalText("queue"), fields.optionalText("topic"));
    }

    /* A misspelt field would show only after a failure, when a step is repeated or undone wrongly. */
    private static void refuseOthers(Fields fields, String... names) {
        List<String> known = List.of(names);
        for (Object name : fields.fields().keySet()) {
            if (!known.contains(String.valueOf(name))) {
                throw fields.invalid(
                        Fields.shortened(name),
                        "it is unknown; the fields are " + String.join(", ", known));
            }
        }
    }

    private static Optional<Duration> timeout(Fields fields) {
        return fields.isRequest()
                ? fields.timeout("timeoutMs")
                : fields.optionalMillis("timeoutMs");
    }

    private static Optional<ProgressOptions> progress(Fields fields) {
        Object given = fields.fields().get("progress");
        if (given == null || given instanceof Boolean) {
            return fields.flag("progress")
                    ? Optional.of(ProgressOptions.DEFAULTS)
                    : Optional.empty();
        }
        if (!(given instanceof Map)) {
            throw fields.invalid(
                    "progress",
                    "it must be true, false or an object with topic, everyMs, metadata");
        }
        Fields options = fields.object("progress");
        return Optional.of(
                new ProgressOptions(
                        options.optionalText("topic"),
                        options.optionalMillis("everyMs"),
                        options.object("metadata").each(value -> value)));
    }

    private static List<Fields> commands(Fields request) {
        if (!request.isRequest()) {
            return request.objects("commands");
        }
        RawJson raw =
                request.raw("commands")
                        .orElseThrow(() -> request.invalid("commands", "is missing"));
        Object tree;
        try {
            tree = Json.parse(raw.utf8(), RAW);
        } catch (JsonException e) {
            throw request.invalid("commands", String.valueOf(e.getMessage()));
        }
        if (!(tree instanceof List<?> list)) {
            throw request.invalid("commands", "it must be a list of objects");
        }
        return Fields.request(Map.of("commands", list)).objects("commands");
    }

    private static Command command(Fields fields) {
        return new Command(
                fields.text("name"),
                fields.text("function"),
                args(fields),
                kwargs(fields),
                Set.copyOf(fields.texts("resources")),
                fields.text("version", ""),
                fields.optionalText("functionId"),
                fields.optionalText("targetCluster"),
                timeout(fields),
                fields.objects("after").stream().map(CallReader::event).toList(),
                fields.texts("follows"),
                fields.millis("delayMs"),
                fields.optionalInstant("notBefore"),
                fields.optionalObject("retry").map(CallReader::retry),
                fields.optionalObject("compensate").map(CallReader::compensation),
                ConditionForm.read(fields.place() + "when", fields.fields().get("when")));
    }

    private static Compensation compensation(Fields fields) {
        refuseOthers(fields, "function", "args", "kwargs");
        return new Compensation(fields.text("function"), args(fields), kwargs(fields));
    }

    private static Retry retry(Fields fields) {
        refuseOthers(fields, "attempts", "backoffMs", "on");
        return new Retry(
                fields.requiring("attempts").integer("attempts"),
                fields.optionalMillis("backoffMs").orElse(Retry.DEFAULT_BACKOFF),
                fields.texts("on"));
    }

    private static List<@Nullable Object> args(Fields fields) {
        if (!fields.isRequest()) {
            return new ArrayList<>(fields.items("args"));
        }
        Optional<RawJson> raw = fields.raw("args");
        if (raw.isEmpty()) {
            return List.of();
        }
        try {
            return new ArrayList<>(Json.items(raw.get()));
        } catch (JsonException e) {
            throw fields.invalid("args", "it must be a list");
        }
    }

    private static Map<String, @Nullable Object> kwargs(Fields fields) {
        if (!fields.isRequest()) {
            return fields.object("kwargs").each(value -> value);
        }
        Optional<RawJson> raw = fields.raw("kwargs");
        if (raw.isEmpty()) {
            return Map.of();
        }
        try {
            return new LinkedHashMap<>(Json.fields(raw.get()));
        } catch (JsonException e) {
            throw fields.invalid("kwargs", "it must be an object");
        }
    }

    private static EventDependency event(Fields fields) {
        String pattern = fields.text("pattern");
        fields.validate("pattern", () -> TopicGrammar.checkPattern(pattern));
        Optional<Fields> batch = fields.optionalObject("batch");
        return new EventDependency(
                fields.text("dependency"),
                fields.choice("type", EventDependency.Type.class)
                        .orElseThrow(() -> fields.invalid("type", "it is missing")),
                pattern,
                fields.strings("filter"),
                fields.text("field", ""),
                strategy(fields),
                ConditionForm.read(fields.place() + "condition", fields.fields().get("condition")),
                fields.millis("delayMs"),
                batch.map(some -> some.integer("count", 0, 0)).orElse(0),
                batch.flatMap(some -> some.optionalMillis("withinMs")).orElse(Duration.ZERO),
                timeout(fields),
                isRequired(fields),
                fields.fields().get("default"));
    }

    /*
     * A default value makes the event optional.
     */
    private static boolean isRequired(Fields fields) {
        boolean hasDefault = fields.fields().containsKey("default");
        if (hasDefault && fields.isRequest() && fields.flag("required", false)) {
            throw fields.invalid("default", "a required event cannot have a default");
        }
        return fields.flag("required", !hasDefault);
    }

    /*
     * Infers a missing strategy from the other fields.
     */
    private static Strategy strategy(Fields fields) {
        Optional<Strategy> given = fields.choice("strategy", Strategy.class);
        if (given.isPresent()) {
            return given.get();
        }
        if (fields.has("batch")) {
            return Strategy.BATCH;
        }
        if (fields.has("delayMs")) {
            return Strategy.DELAYED;
        }
        return fields.has("condition") ? Strategy.CONDITIONAL : Strategy.IMMEDIATE;
    }
}
