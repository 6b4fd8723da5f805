package io.mpreg.engine.cache.region;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheStats;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.EntryStore;
import io.mpreg.engine.cache.store.RegionEntry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A named set of entries: its settings, its reads, and the parts that change it. {@link
 * RegionWriter} stores entries and {@link RegionInvalidator} drops them, both in the {@link
 * RegionContents}.
 *
 * <p><b>Threads.</b> Thread-safe. Reads take no key lock.
 */
public final class Region implements RegionEntry.Owner {

    /** Every 1024th hit of a thread runs the store's deferred maintenance. */
    private static final int MAINTENANCE_MASK = 1023;

    private final String name;
    private final RegionSpec spec;
    private final long refreshMillis;
    private final SharedRegionState shared;
    private final RegionTopics topics;
    private final RegionEventFilter eventFilter;
    private final boolean publishesReads;
    private final boolean isShared;
    private final CacheCluster.RegionListener listener;
    private final RegionCounters counters = new RegionCounters();
    private final RegionCapacity capacity;
    private final RegionContents contents;
    private final EntryStore store;
    private final RegionWriter writer;
    private final RegionInvalidator invalidator;

    @SuppressWarnings("ReferenceEquality") // the same instance
    Region(
            String name,
            RegionSpec spec,
            CacheSettings settings,
            SharedRegionState shared,
            Function<Region, CacheCluster.RegionListener> coordination) {
        this.name = name;
        this.spec = spec;
        this.refreshMillis =
                CacheSettings.limit(spec.refreshAfter())
                        .map(age -> Math.max(1, age.toMillis()))
                        .orElse(0L);
        this.shared = shared;
        this.topics = new RegionTopics(name, spec.mode());
        this.eventFilter = RegionEventFilter.of(settings, name);
        this.publishesReads = eventFilter.publishesReads();
        this.capacity =
                new RegionCapacity(
                        settings.bytesOf(spec),
                        spec.policy() != RegionSpec.Policy.NO_EVICTION,
                        shared);
        // A coordinator may already use the fields above, but not the entries.
        this.listener = coordination.apply(this);
        this.isShared =
                spec.mode() != RegionSpec.Mode.LOCAL
                        && listener != CacheCluster.RegionListener.NONE;
        this.contents = new RegionContents(spec, settings, shared, capacity, counters, listener);
        this.store = contents.store();
        this.writer =
                new RegionWriter(this, settings.timeToLiveOf(spec), shared, contents, listener);
        this.invalidator = new RegionInvalidator(name, shared, contents, listener);
    }

    /** Returns the region that created an entry. */
    public static Region of(RegionEntry entry) {
        return (Region) entry.owner();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same instance
    public boolean isReplicated() {
        return spec.mode() == RegionSpec.Mode.REPLICATED
                && listener != CacheCluster.RegionListener.NONE;
    }

    /** Returns whether changes of entries go to other nodes. */
    public boolean isShared() {
        return isShared;
    }

    /** Returns whether the region may give up entries that nobody has removed. */
    public boolean evicts() {
        return capacity.evicts();
    }

    public RegionContents contents() {
        return contents;
    }

    public RegionWriter writer() {
        return writer;
    }

    public RegionInvalidator invalidator() {
        return invalidator;
    }

    public RegionSpec spec() {
        return spec;
    }

    public RegionTopics topics() {
        return topics;
    }

    public RegionEventFilter eventFilter() {
        return eventFilter;
    }

    /** Returns whether evictions in any region await processing. */
    public boolean evictionsPending() {
        return shared.evictionsPending();
    }

    /** Returns whether an entry is old enough for a background refresh. */
    public boolean needsRefresh(RegionEntry entry) {
        return refreshMillis > 0
                && shared.clock().millis() - entry.createdMillis() >= refreshMillis;
    }

    /** Returns the listener that the cluster attached to this region. */
    public CacheCluster.RegionListener listener() {
        return listener;
    }

    public RegionCounters counters() {
        return counters;
    }

    /** Reads a value by the fast path; see {@link EntryStore#readHot}. */
    public @Nullable Payload readHot(String key) {
        return publishesReads || contents.isWithheld() ? null : store.readHot(key);
    }

    /** Returns the number of reads of an entry. */
    public long hits(RegionEntry entry) {
        return store.hits(entry);
    }

    /** Returns the entry of a key and counts an access. */
    public @Nullable RegionEntry read(String key) {
        return contents.isWithheld() ? null : contents.access(key);
    }

    /** Counts a hit and returns the calling thread's approximate hit count. */
    public long countHit() {
        long hits = counters.uses.hit();
        if ((hits & MAINTENANCE_MASK) == 0) {
            store.maintain();
        }
        return hits;
    }

    /** Counts a miss and returns the calling thread's approximate miss count. */
    public long countMiss() {
        return counters.uses.miss();
    }

    public void countWrite() {
        counters.uses.write();
    }

    /** Returns the entry of a key without counting an access. */
    public @Nullable RegionEntry peek(String key) {
        return contents.peek(key);
    }

    /**
     * Works like {@link #peek(String)}, but ignores an entry that does not fit a reader's origin.
     */
    public @Nullable RegionEntry peek(String key, String origin) {
        RegionEntry entry = peek(key);
        return entry != null && entry.attributes().fits(origin) ? entry : null;
    }

    public Iterable<RegionEntry> entries() {
        return store.entries();
    }

    public Optional<Duration> timeLeft(RegionEntry entry) {
        return store.timeLeft(entry);
    }

    public CacheStats stats() {
        store.cleanUp();
        return counters.stats(store.size(), capacity.bytes());
    }

    /** Returns whether the region was removed. Later writes to it are discarded. */
    public boolean isRemoved() {
        return contents.isRemoved();
    }

    /** Marks the region as removed, which all later writers see. */
    void remove() {
        contents.remove();
        listener.detached();
    }

    /** Runs the store's deferred maintenance. */
    public void maintain() {
        store.maintain();
    }

    /**
     * Releases the heap and disables the fast read path, which does not check for a closed cache.
     */
    public void close() {
        heap().close();
        store.close();
    }

    /** Applies all due evictions and expiries. */
    public void cleanUp() {
        store.cleanUp();
    }

    public long size() {
        return store.size();
    }

    public ReentrantLock keyLock(KeyRef id) {
        return shared.keyLocks().of(id);
    }

    public RegionHeap heap() {
        return capacity.heap();
    }

    /** Frees heap; see {@link RegionCapacity#reclaim}. */
    long reclaim(long wanted, boolean atLeast) {
        return capacity.reclaim(store, wanted, atLeast);
    }
}
