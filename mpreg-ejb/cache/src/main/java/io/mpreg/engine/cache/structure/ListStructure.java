package io.mpreg.engine.cache.structure;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.StructureType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A list stored as a JSON array. A negative index counts from the end. */
final class ListStructure implements Structure {

    @Override
    public Object state(@Nullable Object tree) {
        return Structure.list(tree, StructureType.LIST);
    }

    @Override
    public StructureOutcome apply(
            @Nullable Object tree, String operation, StructureArguments arguments) {
        List<@Nullable Object> items = Structure.list(tree, StructureType.LIST);
        return switch (operation) {
            case "append" -> insert(items, items.size(), arguments);
            case "prepend" -> insert(items, 0, arguments);
            case "insert" ->
                    insert(items, place(arguments.index("index"), items.size()), arguments);
            case "get" -> {
                int wanted = from(arguments.index("index"), items.size());
                yield Structure.read(has(items, wanted) ? items.get(wanted) : null, items);
            }
            case "remove" -> remove(items, from(arguments.index("index"), items.size()));
            case "pop" -> remove(items, from(arguments.index("index", -1), items.size()));
            case "slice" -> Structure.read(Structure.slice(items, arguments), items);
            case "size" -> Structure.read((long) items.size(), items);
            case "clear" -> Structure.clear(items);
            default ->
                    throw Structure.unknown(
                            StructureType.LIST,
                            operation,
                            "append, prepend, insert, get, remove, pop, slice, size, clear");
        };
    }

    private static StructureOutcome insert(
            List<@Nullable Object> items, int at, StructureArguments arguments) {
        Object value = arguments.value("value");
        items.add(at, value);
        return Structure.wrote((long) items.size(), items, JsonTrees.sizeOf(value));
    }

    private static StructureOutcome remove(List<@Nullable Object> items, int at) {
        return has(items, at)
                ? Structure.took(items.remove(at), items)
                : Structure.read(null, items);
    }

    private static boolean has(List<?> items, int at) {
        return at >= 0 && at < items.size();
    }

    private static int from(int index, int size) {
        return index < 0 ? index + size : index;
    }

    private static int place(int index, int size) {
        int at = from(index, size);
        if (at < 0 || at > size) {
            throw MpregRequestException.field(
                    "index", "it is " + index + ", but the list has " + size + " elements");
        }
        return at;
    }
}
