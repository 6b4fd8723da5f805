package io.mpreg.client;

import io.mpreg.wire.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A request in which one field is absent, of another type, or at the edge of its range.
 *
 * @param path the place of the field, as in {@code commands[0].name}
 * @param value the field's JSON, or {@code absent}
 */
record FieldFault(String path, String value, Object request) {

    /** Returns the faults of all fields of a request, at any depth. */
    static List<FieldFault> of(Map<?, ?> request) {
        List<FieldFault> all = new ArrayList<>();
        collect("", request, UnaryOperator.identity(), all);
        return all;
    }

    /* `whole` makes the request around a changed object. */
    private static void collect(
            String place, Map<?, ?> object, UnaryOperator<Object> whole, List<FieldFault> all) {
        object.forEach(
                (name, value) -> {
                    String path = place + name;
                    UnaryOperator<Object> with = other -> whole.apply(with(object, name, other));
                    all.add(new FieldFault(path, "absent", with.apply(null)));
                    for (Object other : others(value)) {
                        String text = new String(Json.write(other), StandardCharsets.UTF_8);
                        all.add(new FieldFault(path, text, with.apply(other)));
                    }
                    if (value instanceof Map<?, ?> inner) {
                        collect(path + ".", inner, with, all);
                    } else if (value instanceof List<?> list
                            && list.get(0) instanceof Map<?, ?> first) {
                        collect(path + "[0].", first, other -> with.apply(List.of(other)), all);
                    }
                });
    }

    private static List<Object> others(Object value) {
        if (value instanceof String) {
            return List.of(7, "", "a*b..#", "x".repeat(300));
        } else if (value instanceof Number) {
            return List.of("7", -1, 0, 1.5, 3_000_000_000L);
        } else if (value instanceof List) {
            return List.of("text", List.of(), List.of(7), List.of("a*b..#"));
        } else if (value instanceof Map) {
            return List.of("text", Map.of());
        }
        return List.of("true");
    }

    private static Map<Object, Object> with(Map<?, ?> object, Object name, Object value) {
        Map<Object, Object> changed = new LinkedHashMap<>(object);
        changed.compute(name, (same, before) -> value);
        return changed;
    }
}
