package io.mpreg.engine.definitions.spi;

import io.mpreg.wire.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The text of a definitions file. Each setting has a line of its own, which suits a diff. */
public final class DefinitionsWriter {

    private static final String INDENT = "  ";

    private DefinitionsWriter() {}

    /** Returns the UTF-8 of an object, with its keys in their present order. */
    public static byte[] write(Map<String, ?> sections) {
        StringBuilder text = new StringBuilder();
        append(text, sections, "\n");
        return text.append('\n').toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void append(StringBuilder text, @Nullable Object value, String margin) {
        if (!(value instanceof Map<?, ?> object) || object.isEmpty()) {
            text.append(inline(value));
            return;
        }
        char before = '{';
        for (Map.Entry<?, ?> field : object.entrySet()) {
            text.append(before).append(margin).append(INDENT);
            text.append(inline(field.getKey())).append(": ");
            append(text, field.getValue(), margin + INDENT);
            before = ',';
        }
        text.append(margin).append('}');
    }

    /** Returns a value on one line. */
    public static String inline(@Nullable Object value) {
        return value instanceof List<?> items
                ? items.stream()
                        .map(DefinitionsWriter::inline)
                        .collect(Collectors.joining(", ", "[", "]"))
                : new String(Json.write(value), StandardCharsets.UTF_8);
    }
}
