package io.mpreg.api.cache;

import io.mpreg.api.Value;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of {@link CacheClient#getOrReserve}.
 *
 * @param value the value; empty on a miss
 * @param reservation present if the caller should compute a value: on a miss, or if the value is
 *     older than {@link RegionSpec#refreshAfter()} and no other caller is refreshing it
 * @since 0.2
 */
public record CacheLookup(Optional<Value> value, Optional<CacheReservation> reservation) {

    public CacheLookup {
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(reservation, "reservation");
    }
}
