package io.mpreg.engine.session.cache;

import io.mpreg.api.Value;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.AtomicResult;
import io.mpreg.api.cache.StructureResult;
import io.mpreg.api.cache.StructureType;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.wire.Fields;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The operations that change an entry in place. */
final class AtomicOperations {

    /**
     * Maximum bytes of values in the reply to an append or prepend, unless the request asks for
     * them.
     */
    private static final int MAX_UNREQUESTED_BYTES = 16 << 10;

    private static final Set<String> ENVELOPE =
            Set.of("op", "id", "region", "key", "type", "operation", "correlationId");

    private AtomicOperations() {}

    static void atomic(RegionRequest target, Fields fields, PendingReply answer) {
        AtomicOperation operation =
                fields.choice("operation", AtomicOperation.class)
                        .orElseThrow(() -> fields.invalid("operation", "it is missing"));
        AtomicResult result =
                target.cache()
                        .atomic(
                                fields.text("key"),
                                operation,
                                fields.has("expected") ? fields.payload("expected") : null,
                                fields.has("value") ? fields.payload("value") : null);
        List<@Nullable Object> reply = new ArrayList<>(12);
        Collections.addAll(reply, "success", result.success());
        Optional<Returned> asked = fields.choice("return", Returned.class);
        Returned wanted = asked.orElse(Returned.BOTH);
        boolean grows = operation == AtomicOperation.APPEND || operation == AtomicOperation.PREPEND;
        if (grows
                && asked.isEmpty()
                && sizeOf(result.oldValue()) + sizeOf(result.newValue()) > MAX_UNREQUESTED_BYTES) {
            Collections.addAll(reply, "truncated", true);
        } else {
            if (wanted == Returned.OLD || wanted == Returned.BOTH) {
                Collections.addAll(reply, "oldValue", result.oldValue());
            }
            if (wanted == Returned.NEW || wanted == Returned.BOTH) {
                Collections.addAll(reply, "newValue", result.newValue());
            }
        }
        Collections.addAll(reply, "correlationId", target.correlation());
        if (!result.reason().isEmpty()) {
            Collections.addAll(reply, "reason", result.reason());
        }
        answer.ok(reply.toArray());
    }

    private static long sizeOf(Value value) {
        return value.payload().size();
    }

    /** The values to include in the reply to an atomic operation. */
    private enum Returned {
        NONE,
        OLD,
        NEW,
        BOTH
    }

    static void structure(RegionRequest target, Fields fields, PendingReply answer) {
        StructureType type =
                fields.choice("type", StructureType.class)
                        .orElseThrow(() -> fields.invalid("type", "it is missing"));
        Map<String, Object> arguments = new LinkedHashMap<>();
        for (Object name : fields.fields().keySet()) {
            if (name instanceof String text && !ENVELOPE.contains(text)) {
                arguments.put(text, argument(fields, text));
            }
        }
        StructureResult result =
                target.cache()
                        .structure(fields.text("key"), type, fields.text("operation"), arguments);
        answer.ok(
                "result", result.result(),
                "size", result.size(),
                "correlationId", target.correlation());
    }

    /*
     * Value fields arrive as raw JSON and the others as trees; both become payloads.
     */
    private static Object argument(Fields fields, String name) {
        return switch (name) {
            case "value", "member", "expected", "payload", "commands", "entries" ->
                    fields.payload(name);
            default -> WireValues.payload(fields.fields().get(name));
        };
    }
}
