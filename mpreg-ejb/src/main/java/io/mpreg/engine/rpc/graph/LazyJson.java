package io.mpreg.engine.rpc.graph;

import io.mpreg.api.Payload;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import org.jspecify.annotations.Nullable;

/** The value of a command or event, parsed when a reference first needs a part of it. */
public final class LazyJson {

    private final Payload payload;
    private boolean parsed;
    private @Nullable Object tree;

    public LazyJson(Payload payload) {
        this.payload = payload;
    }

    /** Returns the value at a path; the empty path yields the payload without parsing. */
    public Payload at(ValuePath path) throws ValuePath.Missing {
        if (path.steps().isEmpty()) {
            return payload;
        }
        return PayloadTrees.payload(path.in(tree()));
    }

    /** Returns the whole value as a JSON tree. */
    public @Nullable Object tree() throws ValuePath.Missing {
        if (!parsed) {
            if (!payload.isJson()) {
                throw new ValuePath.Missing(
                        "the value is " + payload.contentType() + ", which has no fields");
            }
            try {
                tree = Json.parse(payload.bytes());
            } catch (JsonException e) {
                throw new ValuePath.Missing("the value is " + e.getMessage());
            }
            parsed = true;
        }
        return tree;
    }
}
