package io.mpreg.api.cache;

import io.mpreg.api.Value;

/**
 * The result of a data structure operation.
 *
 * @param result the operation's result; JSON null if it has none
 * @param size the number of elements afterwards
 * @since 0.1
 */
public record StructureResult(Value result, long size) {}
