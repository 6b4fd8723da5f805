package io.mpreg.api.cache;

import io.mpreg.api.Value;

/**
 * The result of an atomic operation.
 *
 * @param success whether the entry was written
 * @param oldValue the previous value; JSON null if there was none
 * @param newValue the value after the operation
 * @param reason the reason that nothing was written; empty on success
 * @since 0.1
 */
public record AtomicResult(boolean success, Value oldValue, Value newValue, String reason) {}
