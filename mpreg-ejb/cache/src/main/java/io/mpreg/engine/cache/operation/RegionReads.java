package io.mpreg.engine.cache.operation;

import io.mpreg.api.Payload;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionEventFilter;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.wire.cache.EntryOrigin;
import org.jspecify.annotations.Nullable;

/**
 * One caller's reads of a region, with their statistics and events.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RegionReads {
    private final CacheContext core;
    private final RegionHandle handle;
    private final RegionRights rights;
    private final ChangeCause cause;

    /** True if the client has a correlation id, so that the monitor records every read. */
    private final boolean correlated;

    RegionReads(CacheContext core, RegionHandle handle, RegionRights rights, ChangeCause cause) {
        this.core = core;
        this.handle = handle;
        this.rights = rights;
        this.cause = cause;
        this.correlated = cause.correlation().isPresent();
    }

    /** Reads a value, from the hot slots if nothing has to be recorded or refused. */
    @Nullable Payload value(String key) {
        // No check for a closed cache is needed here: it has no hot slots.
        Region region = !correlated && rights.reads() ? handle.last() : null;
        handle.checkAwake(region);
        Payload hot = region == null ? null : region.readHot(key);
        if (region == null || hot == null) {
            RegionEntry entry = read(key, EntryOrigin.NONE, region);
            return entry == null ? null : entry.value();
        }
        countHotRead(region, key);
        return hot;
    }

    /** Reads an entry. One that does not fit the reader's origin is a miss. */
    @Nullable RegionEntry read(String key, String origin) {
        return read(key, origin, null);
    }

    /**
     * Reads an entry; {@code checked} is a region for which {@link RegionHandle#checkAwake} has
     * just run.
     */
    private @Nullable RegionEntry read(String key, String origin, @Nullable Region checked) {
        rights.read();
        core.ensureOpen();
        Region region = handle.known();
        if (region != checked) {
            handle.checkAwake(region);
        }
        boolean starting = core.keys().isStarting();
        RegionEntry entry = region == null ? null : region.read(key);
        if (entry == null && starting) {
            CacheNames.key(key);
            handle.awaitEntries();
            region = handle.known();
            entry = region == null ? null : region.read(key);
        }
        if (region == null || entry == null || !entry.attributes().fits(origin)) {
            return missed(region, key);
        }
        entry.hit();
        long hits = region.countHit();
        if (correlated || region.eventFilter().reportsRead(hits)) {
            core.events().hit(region, entry, hits, cause.orCurrent());
        }
        if (region.evictionsPending()) {
            core.cascade().processEvictions();
        }
        return entry;
    }

    private void countHotRead(Region region, String key) {
        long hits = region.countHit();
        if (RegionEventFilter.isSample(hits)) {
            sampled(region, key, hits);
        }
    }

    private void sampled(Region region, String key, long hits) {
        RegionEntry entry = region.peek(key);
        if (entry != null) {
            core.events().hit(region, entry, hits, cause.orCurrent());
        }
        core.cascade().processEvictions();
    }

    private @Nullable RegionEntry missed(@Nullable Region region, String key) {
        // Validated only on a miss: the key of an entry was validated when it was written.
        CacheNames.key(key);
        if (region != null) {
            long misses = region.countMiss();
            if (correlated || region.eventFilter().reportsRead(misses)) {
                core.events().missed(region, key, misses, cause.orCurrent());
            }
        }
        core.cascade().processEvictions();
        return null;
    }
}
