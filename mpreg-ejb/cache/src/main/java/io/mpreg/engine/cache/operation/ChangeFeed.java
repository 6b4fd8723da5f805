package io.mpreg.engine.cache.operation;

import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.spi.RegionChange;
import io.mpreg.engine.cache.store.EntryAttributes;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The writes and invalidations that begin on this node, for other clusters.
 *
 * <p><b>Threads.</b> Thread-safe. The watcher runs on the caller's thread, without locks.
 */
public final class ChangeFeed {
    private record Watcher(Predicate<String> regions, Consumer<RegionChange> changes) {}

    private final Clock clock;
    private volatile @Nullable Watcher watcher;

    ChangeFeed(Clock clock) {
        this.clock = clock;
    }

    public void watch(Predicate<String> regions, Consumer<RegionChange> changes) {
        watcher = new Watcher(regions.and(Predicate.not(GuardedRegions::isGuarded)), changes);
    }

    void wrote(RegionEntry entry, ChangeCause cause) {
        Watcher to = watcher;
        Region region = Region.of(entry);
        if (to != null && cause.isOriginal() && to.regions().test(region.name())) {
            boolean copies = region.spec().mode() == RegionSpec.Mode.REPLICATED;
            to.changes()
                    .accept(
                            new RegionChange(
                                    region.name(),
                                    Invalidation.key(entry.key()),
                                    copies ? Optional.of(entry.value()) : Optional.empty(),
                                    copies ? options(entry) : PutOptions.NONE,
                                    cause.orCurrent().correlation()));
        }
    }

    void invalidated(String region, Invalidation invalidation, ChangeCause cause) {
        Watcher to = watcher;
        if (to != null && cause.isOriginal() && to.regions().test(region)) {
            to.changes()
                    .accept(
                            new RegionChange(
                                    region,
                                    invalidation,
                                    Optional.empty(),
                                    PutOptions.NONE,
                                    cause.correlation()));
        }
    }

    private PutOptions options(RegionEntry entry) {
        EntryAttributes given = entry.attributes();
        return new PutOptions(
                given.expires()
                        ? Optional.of(Duration.ofNanos(Math.max(1, given.lifeAt(clock.nanos()))))
                        : Optional.empty(),
                given.sentTags(),
                CacheNames.dependsOn(entry.owner().name(), given.inputs()),
                given.cost(),
                false,
                given.weight() == EntryAttributes.BY_SIZE
                        ? OptionalInt.empty()
                        : OptionalInt.of(given.weight()),
                given.quality());
    }
}
