package io.mpreg.engine.cache.structure;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.StructureType;
import org.jspecify.annotations.Nullable;

/** A JSON number. Every operation returns the new value. The size is 1, or 0 without an entry. */
final class CounterStructure implements Structure {

    @Override
    public StructureOutcome apply(
            @Nullable Object tree, String operation, StructureArguments arguments) {
        Number value = value(tree);
        return switch (operation) {
            case "increment" -> wrote(sum(value, arguments.number("by", 1)));
            case "decrement" -> wrote(sum(value, JsonTrees.negated(arguments.number("by", 1))));
            case "set" -> wrote(arguments.number("value"));
            case "get" -> new StructureOutcome(value, tree == null ? 0 : 1, false, value, 0);
            case "reset" -> wrote(0L);
            default ->
                    throw Structure.unknown(
                            StructureType.COUNTER,
                            operation,
                            "increment, decrement, set, get, reset");
        };
    }

    private static StructureOutcome wrote(Number value) {
        return new StructureOutcome(value, 1, true, value, 0);
    }

    private static Number sum(Number value, Number by) {
        return JsonTrees.sum(value, by)
                .orElseThrow(() -> MpregRequestException.field("by", "the sum is out of range"));
    }

    private static Number value(@Nullable Object tree) {
        if (tree == null) {
            return 0L;
        }
        if (tree instanceof Number number) {
            return number;
        }
        throw Structure.wrongType(StructureType.COUNTER);
    }
}
