package io.mpreg.engine.cache.structure;

import org.jspecify.annotations.Nullable;

/**
 * What an operation on a data structure did.
 *
 * @param result what it yields, as a tree
 * @param size how many elements the structure has now
 * @param changed whether it is to be written
 * @param state the structure as it is now
 * @param grown about how many bytes its JSON has more than before
 */
public record StructureOutcome(
        @Nullable Object result, long size, boolean changed, Object state, int grown) {}
