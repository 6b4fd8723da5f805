package io.mpreg.api.cache;

import io.mpreg.api.Value;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of {@link CacheClient#apply}.
 *
 * @param applied whether the condition held
 * @param found the value before the change, also if it was not applied; empty if the key had no
 *     entry
 * @since 0.3
 */
public record ChangeResult(boolean applied, Optional<Value> found) {
    public ChangeResult {
        Objects.requireNonNull(found, "found");
    }
}
