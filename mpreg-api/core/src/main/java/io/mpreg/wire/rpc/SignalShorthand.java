package io.mpreg.wire.rpc;

import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Expands the argument <code>{"$signal": name}</code> of hand-written workflows into a reference to
 * an event of the type {@code SIGNAL}. Clients write and nodes store only that long form, so the
 * short one stays data in calls and in what 0.3.0 has stored.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class SignalShorthand {
    private static final Set<String> FIELDS =
            Set.of(RefForm.SIGNAL, RefForm.FIELD, RefForm.TIMEOUT);

    private SignalShorthand() {}

    /** Reads the request for a workflow. */
    public static RpcRequest read(Fields request) {
        // The first reading refuses all that is malformed.
        RpcRequest plain = CallReader.request(request);
        RawJson commands = request.raw("commands").orElseThrow();
        if (!text(commands).contains(RefForm.SIGNAL)) {
            return plain;
        }
        Map<Object, @Nullable Object> fields = new LinkedHashMap<>(request.fields());
        fields.put(
                "commands",
                new RawJson(
                        Json.write(
                                Json.items(commands).stream()
                                        .map(SignalShorthand::call)
                                        .toList())));
        return CallReader.request(Fields.request(fields));
    }

    private static Object call(RawJson call) {
        if (!text(call).startsWith("{")) {
            return call;
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        Json.fields(call)
                .forEach(
                        (name, value) ->
                                fields.put(
                                        name,
                                        switch (name) {
                                            case "args", "kwargs" -> parts(value);
                                            case "compensate" -> call(value);
                                            default -> value;
                                        }));
        return fields;
    }

    private static Object parts(RawJson value) {
        String text = text(value);
        if (text.startsWith("[")) {
            return Json.items(value).stream().map(SignalShorthand::argument).toList();
        }
        if (!text.startsWith("{")) {
            return value;
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        Json.fields(value).forEach((name, part) -> fields.put(name, argument(part)));
        return fields;
    }

    private static Object argument(RawJson value) {
        String text = text(value);
        if (!text.contains(RefForm.SIGNAL)) {
            return value;
        }
        Map<String, RawJson> fields = text.startsWith("{") ? Json.fields(value) : Map.of();
        RawJson name = fields.get(RefForm.SIGNAL);
        if (name == null || !text(name).startsWith("\"") || !FIELDS.containsAll(fields.keySet())) {
            return fields.keySet().equals(Set.of("$lit")) ? value : parts(value);
        }
        Map<String, Object> reference = new LinkedHashMap<>();
        reference.put(RefForm.EVENT, name);
        reference.put(RefForm.TYPE, EventDependency.Type.SIGNAL.name());
        reference.putAll(fields);
        reference.remove(RefForm.SIGNAL);
        return reference;
    }

    private static String text(RawJson value) {
        return new String(value.utf8(), StandardCharsets.UTF_8).stripLeading();
    }
}
