package io.mpreg.engine.cache.structure;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.StructureType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A kind of data structure. An operation validates everything before it changes the state, so a
 * failed operation changes nothing.
 */
interface Structure {

    /**
     * Applies an operation to a state.
     *
     * @throws MpregRequestException {@link ErrorCode#BAD_REQUEST} for an unknown operation or a
     *     missing argument; {@link ErrorCode#CONFLICT} if the entry has another type
     */
    StructureOutcome apply(@Nullable Object state, String operation, StructureArguments arguments);

    /**
     * Builds the state from a JSON tree.
     *
     * @param tree null for a new structure
     * @throws MpregRequestException {@link ErrorCode#CONFLICT} if the tree has another type
     */
    default @Nullable Object state(@Nullable Object tree) {
        return tree;
    }

    /** Returns the JSON tree of a state, which must not be changed. */
    default @Nullable Object tree(@Nullable Object state) {
        return state;
    }

    static Structure of(StructureType type) {
        return switch (type) {
            case SET -> new SetStructure();
            case LIST -> new ListStructure();
            case MAP -> new MapStructure();
            case COUNTER -> new CounterStructure();
            case SORTED_SET -> new SortedSetStructure();
            case QUEUE -> new DequeStructure(StructureType.QUEUE);
            case STACK -> new DequeStructure(StructureType.STACK);
        };
    }

    /** Returns the tree as a list; a missing one is empty. */
    @SuppressWarnings("unchecked") // a parsed array holds whatever JSON holds
    static List<@Nullable Object> list(@Nullable Object tree, StructureType type) {
        if (tree == null) {
            return new ArrayList<>();
        }
        if (tree instanceof List<?> list) {
            return (List<@Nullable Object>) list;
        }
        throw wrongType(type);
    }

    static MpregException wrongType(StructureType type) {
        return MpregException.of(
                ErrorCode.CONFLICT, "the entry is not a " + type, Map.of("type", type.name()));
    }

    static MpregException unknown(StructureType type, String operation, String known) {
        return MpregRequestException.field(
                "operation",
                "a " + type + " has no operation '" + operation + "'; it has " + known);
    }

    /** Returns the outcome of a read. */
    static StructureOutcome read(@Nullable Object result, List<?> tree) {
        return new StructureOutcome(result, tree.size(), false, tree, 0);
    }

    /** Returns the outcome of a write. */
    static StructureOutcome wrote(@Nullable Object result, List<?> tree, int grown) {
        return new StructureOutcome(result, tree.size(), true, tree, grown);
    }

    /** Returns the outcome of removing an element. */
    static StructureOutcome took(@Nullable Object element, List<?> tree) {
        return wrote(element, tree, -JsonTrees.sizeOf(element));
    }

    /** Empties a list. The result is the number of elements removed. */
    static StructureOutcome clear(List<?> items) {
        int count = items.size();
        items.clear();
        return StructureOutcome.cleared(count, items);
    }

    /** Returns the elements between two positions. Negative positions count from the end. */
    static <T extends @Nullable Object> List<T> slice(List<T> items, StructureArguments arguments) {
        int from = position(arguments.index("from", 0), items.size());
        int to = position(arguments.index("to", items.size()), items.size());
        return from >= to ? List.of() : new ArrayList<>(items.subList(from, to));
    }

    private static int position(int index, int size) {
        int fromStart = index < 0 ? index + size : index;
        return Math.max(0, Math.min(size, fromStart));
    }
}
