package io.mpreg.engine.rpc.graph;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.JsonPart;
import io.mpreg.wire.json.RawJson;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Conversions between payloads and JSON trees. */
public final class PayloadTrees {

    private static final String BYTES = "$bytes";
    private static final String CONTENT_TYPE = "contentType";

    private PayloadTrees() {}

    /** Encodes a tree as a payload. */
    public static Payload payload(@Nullable Object tree) {
        if (tree instanceof RawJson raw) {
            return Payload.json(raw.utf8());
        }
        Object content =
                tree instanceof JsonPart part && !part.isScalar() ? JsonPart.open(part) : tree;
        Payload bytes = content instanceof Map<?, ?> map ? binary(map) : null;
        if (bytes != null) {
            return bytes;
        }
        if (tree instanceof JsonPart part) {
            return Payload.json(part.utf8());
        }
        try {
            return Payload.json(Json.write(tree));
        } catch (JsonException e) {
            throw MpregException.of(
                    ErrorCode.CONVERSION, String.valueOf(e.getMessage()), Map.of(), e);
        }
    }

    /** Decodes a {@code $bytes} object; returns null for any other object. */
    static @Nullable Payload binary(Map<?, ?> map) {
        if (map.size() != 2
                || !(JsonPart.open(map.get(BYTES)) instanceof String base64)
                || !(JsonPart.open(map.get(CONTENT_TYPE)) instanceof String type)) {
            return null;
        }
        try {
            return new Payload(type, Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
