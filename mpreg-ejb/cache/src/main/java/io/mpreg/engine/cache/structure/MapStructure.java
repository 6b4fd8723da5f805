package io.mpreg.engine.cache.structure;

import io.mpreg.api.cache.StructureType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A map stored as a JSON object. */
final class MapStructure implements Structure {

    @Override
    public Object state(@Nullable Object tree) {
        return fields(tree);
    }

    @Override
    public StructureOutcome apply(
            @Nullable Object tree, String operation, StructureArguments arguments) {
        Map<String, @Nullable Object> fields = fields(tree);
        return switch (operation) {
            case "put" -> {
                Object value = arguments.value("value");
                String name = field(arguments);
                boolean fresh = !fields.containsKey(name);
                Object before = fields.put(name, value);
                int more =
                        JsonTrees.sizeOf(value)
                                + (fresh ? JsonTrees.sizeOf(name) : -JsonTrees.sizeOf(before));
                yield wrote(before, fields, more);
            }
            case "get" -> read(fields.get(field(arguments)), fields);
            case "remove" -> {
                String gone = field(arguments);
                boolean there = fields.containsKey(gone);
                Object former = fields.remove(gone);
                yield there
                        ? wrote(former, fields, -JsonTrees.sizeOf(gone) - JsonTrees.sizeOf(former))
                        : read(null, fields);
            }
            case "contains" -> read(fields.containsKey(field(arguments)), fields);
            case "keys" -> read(new ArrayList<>(fields.keySet()), fields);
            case "values" -> read(new ArrayList<>(fields.values()), fields);
            case "entries" -> read(entries(fields), fields);
            case "size" -> read((long) fields.size(), fields);
            case "clear" -> {
                long count = fields.size();
                fields.clear();
                yield StructureOutcome.cleared(count, fields);
            }
            default ->
                    throw Structure.unknown(
                            StructureType.MAP,
                            operation,
                            "put, get, remove, contains, keys, values, entries, size, clear");
        };
    }

    private static String field(StructureArguments arguments) {
        return arguments.text("field");
    }

    private static List<Object> entries(Map<String, @Nullable Object> fields) {
        List<Object> entries = new ArrayList<>(fields.size());
        fields.forEach(
                (field, value) -> {
                    Map<String, @Nullable Object> entry = new LinkedHashMap<>();
                    entry.put("field", field);
                    entry.put("value", value);
                    entries.add(entry);
                });
        return entries;
    }

    private static StructureOutcome read(@Nullable Object result, Map<String, ?> fields) {
        return new StructureOutcome(result, fields.size(), false, fields, 0);
    }

    private static StructureOutcome wrote(
            @Nullable Object result, Map<String, ?> fields, int grown) {
        return new StructureOutcome(result, fields.size(), true, fields, grown);
    }

    @SuppressWarnings("unchecked") // a parsed object has strings for fields
    private static Map<String, @Nullable Object> fields(@Nullable Object tree) {
        if (tree == null) {
            return new LinkedHashMap<>();
        }
        if (tree instanceof LinkedHashMap<?, ?> map) {
            return (Map<String, @Nullable Object>) map;
        }
        throw Structure.wrongType(StructureType.MAP);
    }
}
