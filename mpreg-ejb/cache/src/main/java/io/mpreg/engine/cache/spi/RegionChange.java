package io.mpreg.engine.cache.spi;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.PutOptions;
import java.util.Optional;

/**
 * A change that another cluster can repeat.
 *
 * @param invalidation the entries that are now stale; the key, for a write
 * @param value the new value, for a write in a replicated region
 * @param options the attributes of that value
 */
public record RegionChange(
        String region,
        Invalidation invalidation,
        Optional<Payload> value,
        PutOptions options,
        Optional<String> correlation) {}
