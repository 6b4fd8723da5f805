package io.mpreg.wire.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A value that knows its place in a JSON text, as all its parts do. A part can so be passed on as
 * it was written.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class JsonPart {

    private final byte[] document;
    private final int from;
    private final int to;

    /** The fields or items; null for a scalar. */
    private final @Nullable Object parts;

    private JsonPart(JsonReader reader) {
        reader.skipSpace();
        document = reader.in;
        from = reader.at;
        parts =
                switch (reader.peek()) {
                    case '{' -> fields(reader);
                    case '[' -> items(reader);
                    default -> {
                        reader.skip();
                        yield null;
                    }
                };
        to = reader.at;
    }

    /**
     * Reads one value that fills the whole text, which must not change afterwards.
     *
     * @throws JsonException if the text is anything else
     */
    public static JsonPart of(byte[] utf8) {
        JsonReader reader = new JsonReader(utf8, Json.MAX_DEPTH);
        JsonPart whole = new JsonPart(reader);
        reader.finish();
        return whole;
    }

    private static Map<String, JsonPart> fields(JsonReader reader) {
        Map<String, JsonPart> fields = new LinkedHashMap<>();
        if (!reader.begin('}')) {
            do {
                fields.put(reader.name(), new JsonPart(reader));
            } while (reader.nextItem('}'));
            reader.depth--;
        }
        return fields;
    }

    private static List<JsonPart> items(JsonReader reader) {
        List<JsonPart> items = new ArrayList<>();
        if (!reader.begin(']')) {
            do {
                items.add(new JsonPart(reader));
            } while (reader.nextItem(']'));
            reader.depth--;
        }
        return items;
    }

    /**
     * Returns the content of a part: a map or list of parts, or a scalar as {@link Json#parse}
     * gives it. Any other object is returned as it is.
     */
    public static @Nullable Object open(@Nullable Object value) {
        if (value instanceof JsonPart part) {
            return part.isScalar() ? Json.parse(part.utf8()) : part.parts;
        }
        return value;
    }

    /** Returns whether this is neither an object nor an array. */
    public boolean isScalar() {
        return parts == null;
    }

    /** Returns a copy of this part's text. */
    public byte[] utf8() {
        return Arrays.copyOfRange(document, from, to);
    }
}
