package io.mpreg.engine.cache.store;

import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.time.Clock;
import java.util.function.Predicate;

/** Creates the store for a region's eviction policy. */
public final class EntryStores {

    private EntryStores() {}

    public static EntryStore open(
            RegionSpec spec,
            CacheSettings settings,
            Clock clock,
            Predicate<RegionEntry> hasDependents,
            EntryStore.Listener listener) {
        long idle =
                CacheSettings.limit(spec.maxIdle())
                        .map(EntryAttributes::nanos)
                        .orElse(Long.MAX_VALUE);
        EntryLifetime lifetime = new EntryLifetime(idle);
        if (spec.policy() == RegionSpec.Policy.NO_EVICTION) {
            // The region refuses what exceeds its limits, so the store needs none.
            return new CaffeineStore(clock, Long.MAX_VALUE, lifetime, listener);
        }
        long capacity = settings.entriesOf(spec);
        if (spec.policy() == RegionSpec.Policy.W_TINY_LFU) {
            return new CaffeineStore(clock, capacity, lifetime, listener);
        }
        EvictionRanking ranking = EvictionRanking.of(spec.policy(), capacity, hasDependents);
        return new RankedStore(clock, capacity, lifetime, ranking, listener);
    }
}
