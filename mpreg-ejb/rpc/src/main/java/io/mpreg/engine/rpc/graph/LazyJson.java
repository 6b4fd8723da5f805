package io.mpreg.engine.rpc.graph;

import io.mpreg.api.Payload;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.JsonPart;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The value of a command or event, parsed when a reference first needs a part of it. */
public final class LazyJson {

    private final Payload payload;
    private boolean parsed;
    private @Nullable Object tree;
    private @Nullable JsonPart parts;

    public LazyJson(Payload payload) {
        this.payload = payload;
    }

    /** Returns the value at a path as it was written; the empty path needs no parsing. */
    public Payload at(ValuePath path) throws ValuePath.Missing {
        return path.steps().isEmpty() ? payload : PayloadTrees.payload(path.in(parts()));
    }

    /** Returns a field as it was written; empty if the value is no object, or lacks the field. */
    public Optional<Payload> field(String name) throws ValuePath.Missing {
        return JsonPart.open(parts()) instanceof Map<?, ?> fields
                ? Optional.ofNullable(fields.get(name)).map(PayloadTrees::payload)
                : Optional.empty();
    }

    private JsonPart parts() throws ValuePath.Missing {
        JsonPart known = parts;
        if (known == null) {
            known = read(JsonPart::of);
            parts = known;
        }
        return known;
    }

    /** Returns the whole value as a JSON tree. */
    public @Nullable Object tree() throws ValuePath.Missing {
        if (!parsed) {
            tree = read(utf8 -> Optional.ofNullable(Json.parse(utf8))).orElse(null);
            parsed = true;
        }
        return tree;
    }

    private <T> T read(Function<byte[], T> reader) throws ValuePath.Missing {
        if (!payload.isJson()) {
            throw new ValuePath.Missing(
                    "the value is " + payload.contentType() + ", which has no fields");
        }
        try {
            return reader.apply(payload.bytes());
        } catch (JsonException e) {
            throw new ValuePath.Missing("the value is " + e.getMessage());
        }
    }
}
