package io.mpreg.jcache.management;

import io.mpreg.api.MpregException;
import io.mpreg.jcache.link.RegionLink;
import io.mpreg.jcache.link.Warnings;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * The statistics of one cache object. Evictions are those of the region on its node.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CacheCounters implements MpregStatisticsMXBean {
    private static final long OFF = Long.MIN_VALUE;

    private final RegionLink link;
    private final Warnings unreadable;
    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();
    private final LongAdder puts = new LongAdder();
    private final LongAdder removals = new LongAdder();
    private final LongAdder getNanos = new LongAdder();
    private final LongAdder putNanos = new LongAdder();
    private final LongAdder removeNanos = new LongAdder();
    private volatile long evictionsAtClear;
    private volatile boolean enabled;

    /** Creates counters that are off. */
    public CacheCounters(RegionLink link, Warnings unreadable) {
        this.link = link;
        this.unreadable = unreadable;
    }

    /** Turns counting on or off. */
    public void enable(boolean on) {
        enabled = on;
    }

    /** Returns the start of an operation, for one of the methods that count it. */
    public long start() {
        return enabled ? System.nanoTime() : OFF;
    }

    /** Counts a hit or a miss. */
    public void read(boolean hit, long start) {
        count(hit ? hits : misses, getNanos, start);
    }

    /** Counts a put. */
    public void put(long start) {
        count(puts, putNanos, start);
    }

    /** Counts a removal. */
    public void removed(long start) {
        count(removals, removeNanos, start);
    }

    private static void count(LongAdder operations, LongAdder nanos, long start) {
        if (start != OFF) {
            operations.increment();
            nanos.add(System.nanoTime() - start);
        }
    }

    @Override
    public void clear() {
        Stream.of(hits, misses, puts, removals, getNanos, putNanos, removeNanos)
                .forEach(LongAdder::reset);
        evictionsAtClear = evictions();
    }

    private long evictions() {
        try {
            return link.regionInUse().map(region -> region.stats().evictions()).orElse(0L);
        } catch (MpregException e) {
            // A JMX client may lack the class of the cause.
            throw new IllegalStateException(e.toString());
        }
    }

    @Override
    public long getCacheEvictions() {
        long now = evictions();
        // A node that has restarted counts from zero.
        return now < evictionsAtClear ? now : now - evictionsAtClear;
    }

    @Override
    public long getCacheHits() {
        return hits.sum();
    }

    @Override
    public float getCacheHitPercentage() {
        return ratio(100.0 * hits.sum(), getCacheGets());
    }

    @Override
    public long getCacheMisses() {
        return misses.sum();
    }

    @Override
    public float getCacheMissPercentage() {
        return ratio(100.0 * misses.sum(), getCacheGets());
    }

    @Override
    public long getCacheGets() {
        return hits.sum() + misses.sum();
    }

    @Override
    public long getCachePuts() {
        return puts.sum();
    }

    @Override
    public long getCacheRemovals() {
        return removals.sum();
    }

    @Override
    public float getAverageGetTime() {
        return ratio(getNanos.sum() / 1e3, getCacheGets());
    }

    @Override
    public float getAveragePutTime() {
        return ratio(putNanos.sum() / 1e3, puts.sum());
    }

    @Override
    public float getAverageRemoveTime() {
        return ratio(removeNanos.sum() / 1e3, removals.sum());
    }

    @Override
    public long getUnreadableEntries() {
        return unreadable.count();
    }

    private static float ratio(double sum, long count) {
        return count == 0 ? 0 : (float) (sum / count);
    }
}
