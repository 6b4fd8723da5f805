package io.mpreg.engine.cache.structure;

import io.mpreg.api.cache.StructureType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A queue or stack stored as a JSON array. A queue returns its first element and a stack its last;
 * both return null when empty.
 */
final class DequeStructure implements Structure {

    private final StructureType type;
    private final boolean queue;

    DequeStructure(StructureType type) {
        this.type = type;
        this.queue = type == StructureType.QUEUE;
    }

    @Override
    public Object state(@Nullable Object tree) {
        return Structure.list(tree, type);
    }

    @Override
    public StructureOutcome apply(
            @Nullable Object tree, String operation, StructureArguments arguments) {
        List<@Nullable Object> items = Structure.list(tree, type);
        if (operation.equals(queue ? "enqueue" : "push")) {
            Object value = arguments.value("value");
            items.add(value);
            return Structure.wrote((long) items.size(), items, JsonTrees.sizeOf(value));
        }
        int next = queue ? 0 : items.size() - 1;
        if (operation.equals(queue ? "dequeue" : "pop")) {
            return items.isEmpty()
                    ? Structure.read(null, items)
                    : Structure.took(items.remove(next), items);
        }
        if (operation.equals("peek")) {
            return Structure.read(items.isEmpty() ? null : items.get(next), items);
        }
        if (operation.equals("size")) {
            return Structure.read((long) items.size(), items);
        }
        throw Structure.unknown(
                type, operation, queue ? "enqueue, dequeue, peek, size" : "push, pop, peek, size");
    }
}
