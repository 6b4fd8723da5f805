package io.mpreg.engine.cache.structure;

import org.jspecify.annotations.Nullable;

/**
 * The outcome of a data structure operation.
 *
 * @param result the result as a JSON tree
 * @param size the number of elements afterwards
 * @param changed whether the structure must be written
 * @param state the state afterwards
 * @param grown the approximate growth of the JSON in bytes
 */
public record StructureOutcome(
        @Nullable Object result, long size, boolean changed, Object state, int grown) {

    /** The outcome of removing all elements, whose number is the result. */
    static StructureOutcome cleared(long count, Object state) {
        return new StructureOutcome(count, 0, count > 0, state, Integer.MIN_VALUE / 2);
    }
}
