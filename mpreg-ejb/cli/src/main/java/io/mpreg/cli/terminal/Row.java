package io.mpreg.cli.terminal;

import io.mpreg.wire.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A JSON object with lenient accessors: a missing field is empty or zero. */
public record Row(Map<?, ?> fields) {
    /** Creates a row of names and values in turn; null values are left out. */
    public static Row of(@Nullable Object... namesAndValues) {
        Map<Object, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            if (namesAndValues[i + 1] != null) {
                fields.put(namesAndValues[i], namesAndValues[i + 1]);
            }
        }
        return new Row(fields);
    }

    /** Returns a copy with one more field. */
    public Row with(String name, Object value) {
        Map<Object, Object> copy = new LinkedHashMap<>(fields);
        copy.put(name, value);
        return new Row(copy);
    }

    /** Returns a copy that lacks a field. */
    public Row without(String name) {
        Map<Object, Object> copy = new LinkedHashMap<>(fields);
        copy.remove(name);
        return new Row(copy);
    }

    /** Returns a field as text; the items of a list are joined by commas. */
    public String text(String name) {
        Object value = fields.get(name);
        return value instanceof Collection<?> items
                ? items.stream().map(String::valueOf).collect(Collectors.joining(", "))
                : Objects.toString(value, "");
    }

    public List<String> texts(String name) {
        return fields.get(name) instanceof List<?> items
                ? items.stream().map(String::valueOf).toList()
                : List.of();
    }

    public double number(String name) {
        return fields.get(name) instanceof Number value ? value.doubleValue() : 0;
    }

    public Row row(String name) {
        return new Row(fields.get(name) instanceof Map<?, ?> nested ? nested : Map.of());
    }

    public List<Row> rows(String name) {
        return fields.get(name) instanceof List<?> items
                ? items.stream().map(item -> new Row((Map<?, ?>) item)).toList()
                : List.of();
    }

    /** Returns the row as one line of JSON. */
    public String json() {
        // In valid JSON a line break is white space between tokens.
        return new String(Json.write(fields), StandardCharsets.UTF_8)
                .replace('\n', ' ')
                .replace('\r', ' ');
    }
}
