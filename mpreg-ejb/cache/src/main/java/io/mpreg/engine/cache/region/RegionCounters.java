package io.mpreg.engine.cache.region;

import io.mpreg.api.cache.CacheStats;
import io.mpreg.engine.cache.store.RemovalReason;
import java.util.concurrent.atomic.LongAdder;

/** The statistics counters of a region. */
public final class RegionCounters {

    final AccessCounters uses = new AccessCounters();
    private final LongAdder loads = new LongAdder();
    private final LongAdder loadNanos = new LongAdder();
    private final LongAdder evictions = new LongAdder();

    /** Evictions caused by the node's memory budget. */
    private final LongAdder reclaimed = new LongAdder();

    private final LongAdder refusals = new LongAdder();
    private final LongAdder expirations = new LongAdder();
    private final LongAdder invalidations = new LongAdder();

    /** Gaps detected in the message sequences of peers. */
    private final LongAdder gaps = new LongAdder();

    /** Concurrent writes of a key on different nodes. */
    private final LongAdder conflicts = new LongAdder();

    private final LongAdder refreshes = new LongAdder();

    public static final CacheStats NOTHING = new CacheStats(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    CacheStats stats(long size, long bytes) {
        long found = uses.hits();
        long missed = uses.misses();
        long loaded = loads.sum();
        return new CacheStats(
                found,
                missed,
                found + missed == 0 ? 0 : (double) found / (found + missed),
                size,
                bytes,
                loaded,
                loaded == 0 ? 0 : loadNanos.sum() / 1e6 / loaded,
                evictions.sum(),
                expirations.sum(),
                invalidations.sum(),
                reclaimed.sum(),
                refusals.sum());
    }

    public void countLoad(long nanos) {
        loads.increment();
        loadNanos.add(nanos);
    }

    void countEviction(RemovalReason reason) {
        (reason == RemovalReason.EXPIRED ? expirations : evictions).increment();
        if (reason == RemovalReason.RECLAIMED) {
            reclaimed.increment();
        }
    }

    void countRefusal() {
        refusals.increment();
    }

    public void countInvalidation() {
        invalidations.increment();
    }

    public void countGap() {
        gaps.increment();
    }

    public void countConflict() {
        conflicts.increment();
    }

    public void countRefresh() {
        refreshes.increment();
    }

    public long gaps() {
        return gaps.sum();
    }

    public long conflicts() {
        return conflicts.sum();
    }

    public long refreshes() {
        return refreshes.sum();
    }
}
