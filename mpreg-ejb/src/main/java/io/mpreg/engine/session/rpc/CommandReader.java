package io.mpreg.engine.session.rpc;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.EventDependency.Strategy;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.json.RawPaths;
import io.mpreg.wire.rpc.ConditionForm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the commands of a request. Arguments are passed on as raw bytes. */
final class CommandReader {

    private static final RawPaths RAW = RawPaths.of("args", "kwargs");

    private CommandReader() {}

    static List<Command> commands(Fields request) {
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
        List<Command> commands = new ArrayList<>(list.size());
        for (Object item : list) {
            if (!(item instanceof Map<?, ?> map)) {
                throw request.invalid("commands", "it must be a list of objects");
            }
            commands.add(
                    command(
                            new Fields(
                                    map,
                                    Fields.Source.REQUEST,
                                    "commands[" + commands.size() + "].")));
        }
        return commands;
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
                fields.timeout("timeoutMs"),
                fields.objects("after").stream().map(CommandReader::event).toList());
    }

    private static List<@Nullable Object> args(Fields fields) {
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
        fields.validate("pattern", () -> TopicPattern.of(pattern));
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
                fields.timeout("timeoutMs"),
                isRequired(fields),
                fields.fields().get("default"));
    }

    /*
     * A default value makes the event optional.
     */
    private static boolean isRequired(Fields fields) {
        boolean hasDefault = fields.fields().containsKey("default");
        if (hasDefault && fields.flag("required", false)) {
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
