package io.mpreg.wire.rpc;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Priority;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.ProgressOptions;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Compensation;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Retry;
import io.mpreg.wire.Millis;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.bin.CallCodec;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.json.RawPaths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The writer of a request as the fields of {@code rpc.call}, which {@link CallReader} reads.
 *
 * <p><b>Threads.</b> Thread-safe if its codec is.
 */
public final class CallWriter {

    /** The places of the commands' arguments in a request. */
    public static final RawPaths ARGUMENTS =
            RawPaths.of(
                    "commands.args.*",
                    "commands.kwargs.*",
                    "commands.compensate.args.*",
                    "commands.compensate.kwargs.*");

    private final ValueCodec codec;
    private final ArgumentForm arguments;

    /** Creates a form that encodes arguments with the given codec. */
    public CallWriter(ValueCodec codec) {
        this.codec = codec;
        this.arguments = new ArgumentForm(codec);
    }

    /** Writes a request, omitting fields that have their default value. */
    public Map<String, @Nullable Object> of(RpcRequest request) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        object.put("commands", request.commands().stream().map(this::command).toList());
        request.requestId().ifPresent(id -> object.put("requestId", id));
        request.correlationId().ifPresent(id -> object.put("correlationId", id));
        request.timeout().ifPresent(time -> object.put("timeoutMs", Millis.of(time)));
        flag(object, "intermediate", request.intermediate());
        flag(object, "summary", request.summary());
        if (request.progress()) {
            object.put("progress", progress(request.progressOptions()));
        }
        WorkflowOptions.write(request, codec.edition(), object);
        flag(object, "cacheable", request.cacheable());
        if (request.delivery() != Guarantee.FIRE_AND_FORGET) {
            object.put("delivery", request.delivery().name());
        }
        if (request.priority() != Priority.NORMAL) {
            object.put("priority", request.priority().name());
        }
        request.deadline().ifPresent(end -> object.put("deadline", end.toString()));
        request.kind().ifPresent(kind -> object.put("kind", kind));
        request.onEnd().ifPresent(target -> object.put("onEnd", target(target)));
        return object;
    }

    /** Returns the SHA-256 of a written request's commands, and of the target of its result. */
    public static String digest(Map<String, @Nullable Object> request) {
        Object commands = request.get("commands");
        Object target = request.get("onEnd");
        return Sha256.hex(Json.write(target == null ? commands : Arrays.asList(commands, target)));
    }

    /**
     * Returns the compact form of a request. It exists for a single command without references
     * whose only options are the request's timeout and correlation id.
     */
    public Optional<CallCodec.Call> compact(RpcRequest request) {
        boolean plain =
                request.commands().size() == 1
                        && request.requestId().isEmpty()
                        && !request.intermediate()
                        && !request.summary()
                        && !request.progress()
                        && request.headers().values().isEmpty()
                        && !request.cacheable()
                        && request.delivery() == Guarantee.FIRE_AND_FORGET
                        && request.priority() == Priority.NORMAL
                        && request.deadline().isEmpty()
                        && request.onEnd().isEmpty()
                        && request.kind().isEmpty();
        if (!plain) {
            return Optional.empty();
        }
        Command command = request.commands().get(0);
        boolean simple =
                command.resources().isEmpty()
                        && command.version().isEmpty()
                        && command.functionId().isEmpty()
                        && command.targetCluster().isEmpty()
                        && command.timeout().isEmpty()
                        && command.isPlain()
                        && !ArgumentForm.refer(command.args())
                        && !ArgumentForm.refer(command.kwargs().values());
        return simple
                ? Optional.of(
                        new CallCodec.Call(
                                command.name(),
                                command.function(),
                                arguments.values(command.args()),
                                arguments.values(command.kwargs()),
                                request.timeout(),
                                request.correlationId()))
                : Optional.empty();
    }

    private Object progress(ProgressOptions options) {
        Map<String, Object> object = new LinkedHashMap<>();
        options.topic().ifPresent(topic -> object.put("topic", topic));
        options.every().ifPresent(time -> object.put("everyMs", Millis.of(time)));
        if (!options.metadata().isEmpty()) {
            object.put("metadata", metadata(options));
        }
        return object.isEmpty() ? true : object;
    }

    /** Encodes the metadata of progress events. */
    public RawJson metadata(ProgressOptions options) {
        return new RawJson(Json.write(tree(options.metadata(), 0)));
    }

    /* Parsed JSON stays as it is, because the node's own codecs know no trees. */
    private @Nullable Object tree(@Nullable Object item, int depth) {
        if (depth > Json.MAX_DEPTH / 2) {
            throw MpregRequestException.field(
                    "progress.metadata", "it is nested deeper than " + Json.MAX_DEPTH / 2);
        }
        if (item instanceof Map<?, ?> map) {
            Map<String, @Nullable Object> object = new LinkedHashMap<>();
            map.forEach((name, inner) -> object.put(String.valueOf(name), tree(inner, depth + 1)));
            return object;
        }
        if (item instanceof List<?> list) {
            List<@Nullable Object> items = new ArrayList<>();
            list.forEach(inner -> items.add(tree(inner, depth + 1)));
            return items;
        }
        boolean plain =
                item instanceof String
                        || item instanceof Boolean
                        || item instanceof RawJson
                        || (item instanceof Number && !item.toString().matches("NaN|-?Infinity"));
        return plain ? item : value(item);
    }

    private static void flag(Map<String, @Nullable Object> object, String name, boolean value) {
        if (value) {
            object.put(name, true);
        }
    }

    private Map<String, @Nullable Object> command(Command command) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        object.put("name", command.name());
        object.put("function", command.function());
        putArguments(object, command.args(), command.kwargs());
        if (!command.resources().isEmpty()) {
            object.put("resources", command.resources().stream().sorted().toList());
        }
        if (!command.version().isEmpty()) {
            object.put("version", command.version());
        }
        command.functionId().ifPresent(id -> object.put("functionId", id));
        command.targetCluster().ifPresent(cluster -> object.put("targetCluster", cluster));
        command.timeout().ifPresent(time -> object.put("timeoutMs", Millis.of(time)));
        if (!command.after().isEmpty()) {
            object.put("after", command.after().stream().map(this::event).toList());
        }
        if (!command.follows().isEmpty()) {
            object.put("follows", command.follows());
        }
        if (!command.delay().isZero()) {
            object.put("delayMs", Millis.of(command.delay()));
        }
        command.notBefore().ifPresent(start -> object.put("notBefore", start.toString()));
        if (!command.conditions().isEmpty()) {
            object.put("when", ConditionForm.of(command.conditions(), this::value));
        }
        command.retry().ifPresent(rule -> object.put("retry", retry(rule)));
        command.compensation().ifPresent(call -> object.put("compensate", compensation(call)));
        return object;
    }

    private void putArguments(
            Map<String, @Nullable Object> object,
            List<@Nullable Object> args,
            Map<String, @Nullable Object> kwargs) {
        if (!args.isEmpty()) {
            object.put("args", arguments.all(args));
        }
        if (!kwargs.isEmpty()) {
            object.put("kwargs", arguments.all(kwargs));
        }
    }

    private static Map<String, Object> retry(Retry rule) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("attempts", rule.attempts());
        object.put("backoffMs", Millis.of(rule.backoff()));
        if (!rule.on().isEmpty()) {
            object.put("on", rule.on());
        }
        return object;
    }

    private Map<String, @Nullable Object> compensation(Compensation call) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        object.put("function", call.function());
        putArguments(object, call.args(), call.kwargs());
        return object;
    }

    private static Map<String, String> target(EndTarget target) {
        return target.queue().isPresent()
                ? Map.of("queue", target.queue().get())
                : Map.of("topic", target.topic().orElseThrow());
    }

    private Map<String, @Nullable Object> event(EventDependency event) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        object.put("dependency", event.name());
        object.put("type", event.type().name());
        object.put("pattern", event.pattern());
        if (!event.filter().isEmpty()) {
            // The digest of a repeated workflow must be the same in each process.
            object.put("filter", new TreeMap<>(event.filter()));
        }
        if (!event.field().isEmpty()) {
            object.put("field", event.field());
        }
        object.put("strategy", event.strategy().name());
        if (!event.conditions().isEmpty()) {
            object.put("condition", ConditionForm.of(event.conditions(), this::value));
        }
        if (!event.delay().isZero()) {
            object.put("delayMs", Millis.of(event.delay()));
        }
        if (event.batchCount() > 0 || !event.batchTime().isZero()) {
            object.put(
                    "batch",
                    Map.of("count", event.batchCount(), "withinMs", Millis.of(event.batchTime())));
        }
        event.timeout().ifPresent(time -> object.put("timeoutMs", Millis.of(time)));
        object.put("required", event.required());
        if (!event.required()) {
            object.put("default", value(event.defaultValue()));
        }
        return object;
    }

    private @Nullable Object value(@Nullable Object value) {
        return value == null ? null : Payloads.toFrame(codec.encode(value));
    }
}
