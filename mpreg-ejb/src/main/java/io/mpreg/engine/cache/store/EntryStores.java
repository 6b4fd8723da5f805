package io.mpreg.engine.cache.store;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Creates the store for a region's eviction policy. */
public final class EntryStores {

    private EntryStores() {}

    /**
     * Validates region settings.
     *
     * @throws MpregRequestException if a setting is out of range
     */
    public static void check(RegionSpec spec) {
        if (spec.maxEntries().orElse(1) < 1) {
            throw MpregRequestException.field("maxEntries", "it must be at least 1");
        }
        if (spec.maxBytes().orElse(1) < 1) {
            throw MpregRequestException.field("maxBytes", "it must be at least 1");
        }
        check("timeToLive", spec.timeToLive());
        check("maxIdle", spec.maxIdle());
        check("refreshAfter", spec.refreshAfter());
    }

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
        long capacity = settings.entriesOf(spec);
        if (spec.policy() == RegionSpec.Policy.W_TINY_LFU) {
            return new CaffeineStore(clock, capacity, lifetime, listener);
        }
        EvictionRanking ranking = EvictionRanking.of(spec.policy(), capacity, hasDependents);
        return new RankedStore(clock, capacity, lifetime, ranking, listener);
    }

    private static void check(String field, Optional<Duration> duration) {
        if (duration.isPresent() && duration.get().isNegative()) {
            throw MpregRequestException.field(field, "it is negative");
        }
    }
}
