package io.mpreg.engine.cache.region;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheStats;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.spi.CacheEvent;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.KeyPattern;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.EntryAttributes;
import io.mpreg.engine.cache.store.EntryStore;
import io.mpreg.engine.cache.store.EntryStores;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.cache.store.RemovalReason;
import io.mpreg.engine.cache.structure.MutableStructure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A named set of entries with its store, indexes and limits.
 *
 * <p><b>Threads.</b> Thread-safe. Writes take the key lock; reads do not.
 */
public final class Region implements RegionEntry.Owner, EntryStore.Listener {

    /** Every 1024th hit of a thread runs the store's deferred maintenance. */
    private static final int MAINTENANCE_MASK = 1023;

    /** The monitor records one in 64 reads without a correlation id. */
    private static final int SAMPLE_MASK = 63;

    private final String name;
    private final RegionSpec spec;
    private final Optional<Duration> timeToLive;
    private final RegionCapacity capacity;
    private final long refreshMillis;
    private final SharedRegionState shared;
    private final RegionTopics topics;
    private final RegionEventFilter eventFilter;
    private final boolean publishesReads;
    private final CacheCluster.RegionListener listener;
    private final EntryStore store;
    private final RegionCounters counters = new RegionCounters();
    private final EntryIndex<String> tags = new EntryIndex<>();
    private final AtomicLong versions = new AtomicLong();
    private volatile boolean removed;
    private volatile boolean withheld;

    Region(
            String name,
            RegionSpec spec,
            CacheSettings settings,
            SharedRegionState shared,
            Function<Region, CacheCluster.RegionListener> coordination) {
        this.name = name;
        this.spec = spec;
        this.timeToLive = settings.timeToLiveOf(spec);
        this.capacity = new RegionCapacity(settings.bytesOf(spec), shared);
        this.refreshMillis =
                CacheSettings.limit(spec.refreshAfter())
                        .map(age -> Math.max(1, age.toMillis()))
                        .orElse(0L);
        this.shared = shared;
        this.topics = new RegionTopics(name, spec.mode());
        this.eventFilter = RegionEventFilter.of(settings, name);
        this.publishesReads =
                eventFilter.publishes(CacheEvent.HIT) || eventFilter.publishes(CacheEvent.MISS);
        this.listener = coordination.apply(this);
        this.store =
                EntryStores.open(
                        spec,
                        settings,
                        shared.clock(),
                        entry -> shared.dependents().has(entry.id()),
                        this);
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
    public boolean isReplicated() {
        return spec.mode() == RegionSpec.Mode.REPLICATED
                && listener != CacheCluster.RegionListener.NONE;
    }

    /** Returns whether changes of entries go to other nodes. */
    public boolean isShared() {
        return spec.mode() != RegionSpec.Mode.LOCAL && listener != CacheCluster.RegionListener.NONE;
    }

    /** Makes all reads miss and keeps no loaded value, or ends that. The entries stay. */
    public void withhold(boolean now) {
        withheld = now;
    }

    public boolean isWithheld() {
        return withheld;
    }

    public RegionSpec spec() {
        return spec;
    }

    public RegionTopics topics() {
        return topics;
    }

    /** Returns whether this region publishes an event type. */
    public boolean publishes(CacheEvent event) {
        return eventFilter.publishes(event);
    }

    /** Returns whether reads are published. */
    public boolean publishesReads() {
        return publishesReads;
    }

    /**
     * Returns whether a read without a correlation id is sampled or published.
     *
     * @param number the calling thread's count of hits or misses
     */
    public boolean reportsRead(long number) {
        return isSample(number) || publishesReads;
    }

    /** Returns whether the read with this count is sampled for the monitor. */
    public boolean isSample(long number) {
        return (number & SAMPLE_MASK) == 1;
    }

    /** Returns whether evictions in any region await processing. */
    public boolean evictionsPending() {
        return shared.evictionsPending();
    }

    /** Returns whether an event meets the conditions for publication. */
    public boolean fulfils(Map<String, @Nullable Object> body, @Nullable RegionEntry entry) {
        return eventFilter.fulfilledBy(body, entry);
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
        return publishesReads || withheld ? null : store.readHot(key);
    }

    /** Returns the number of reads of an entry. */
    public long hits(RegionEntry entry) {
        return store.hits(entry);
    }

    /** Returns the entry of a key and counts an access. */
    public @Nullable RegionEntry read(String key) {
        return withheld ? null : access(key);
    }

    private @Nullable RegionEntry access(String key) {
        RegionEntry entry = store.read(key);
        return entry == null || entry.orphaned() ? null : entry;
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
        return withheld ? null : stored(key);
    }

    /** Works like {@link #peek}, also while the entries are withheld. */
    public @Nullable RegionEntry stored(String key) {
        RegionEntry entry = store.peek(key);
        return entry == null || entry.orphaned() ? null : entry;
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
        return removed;
    }

    /** Marks the region as removed, which all later writers see. */
    void remove() {
        removed = true;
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
        capacity.heap().close();
        store.close();
    }

    /** Applies all due evictions and expiries. */
    public void cleanUp() {
        store.cleanUp();
    }

    /** Returns the attributes of an entry written now with these options. */
    @SuppressWarnings("ReferenceEquality") // a shortcut: an equal instance takes the general path
    public EntryAttributes attributes(PutOptions options) {
        EntryAttributes lasting =
                options == PutOptions.NONE
                        ? EntryAttributes.PLAIN
                        : new EntryAttributes(
                                options.tags(),
                                CacheNames.inputs(name, options.dependsOn()),
                                options.cost(),
                                options.weight().orElse(EntryAttributes.BY_SIZE),
                                options.quality(),
                                false,
                                0);
        Optional<Duration> life =
                options.timeToLive().isPresent()
                        ? CacheSettings.limit(options.timeToLive())
                        : timeToLive;
        return life.isEmpty() ? lasting : lasting.expiringAfter(life.get(), shared.clock().nanos());
    }

    /** The current entry of a key, and whether this call stored it. */
    public record Written(RegionEntry entry, boolean stored) {}

    /** Writes an entry, unless {@code ifAbsent} is set and the key has one. */
    public Written put(String key, Payload value, EntryAttributes attributes, boolean ifAbsent) {
        ReentrantLock keyLock = shared.keyLocks().of(name, key);
        keyLock.lock();
        try {
            RegionEntry present = ifAbsent ? peek(key) : null;
            return present != null
                    ? new Written(present, false)
                    : new Written(write(key, value, attributes), true);
        } finally {
            keyLock.unlock();
        }
    }

    /** The result of a change, and the entry it wrote, if any. */
    public record Changed<R>(R result, @Nullable RegionEntry written) {}

    /** Writes a key's next entry with the attributes of its current one. */
    public interface Writer {

        void write(Payload value);

        /** Writes a value with other attributes. */
        RegionEntry write(Payload value, EntryAttributes attributes);

        /** Writes a data structure, which must fit the region. */
        void write(MutableStructure value);
    }

    /** Returns whether there is room for a value of that many bytes. */
    public boolean holds(long size) {
        return capacity.fits(size);
    }

    /** Runs a change under the key lock, passing it the current entry (or null) and a writer. */
    public <R> Changed<R> change(String key, BiFunction<@Nullable RegionEntry, Writer, R> change) {
        ReentrantLock keyLock = shared.keyLocks().of(name, key);
        keyLock.lock();
        try {
            RegionEntry before = access(key);
            EntryAttributes attributes =
                    before == null ? attributes(PutOptions.NONE) : before.attributes();
            RegionEntry[] written = new RegionEntry[1];
            R result =
                    change.apply(
                            before,
                            new Writer() {
                                @Override
                                public void write(Payload value) {
                                    write(value, attributes);
                                }

                                @Override
                                public RegionEntry write(Payload value, EntryAttributes given) {
                                    written[0] = Region.this.write(key, value, given);
                                    return written[0];
                                }

                                @Override
                                public void write(MutableStructure value) {
                                    capacity.admit(name, key, value.bytes());
                                    written[0] = wrote(place(entry(key, value, attributes)));
                                }
                            });
            return new Changed<>(result, written[0]);
        } finally {
            keyLock.unlock();
        }
    }

    /**
     * Stores a loaded value, unless the load is stale or the value is too large.
     *
     * @return the entry, or null if the value was not stored
     */
    public @Nullable RegionEntry keep(
            InFlightLoad load, Payload value, EntryAttributes attributes) {
        ReentrantLock keyLock = shared.keyLocks().of(load.id());
        keyLock.lock();
        try {
            boolean wanted = !load.stale() && !withheld && capacity.fits(value.size());
            // Store before unregistering, so that an invalidation finds the load or its entry.
            RegionEntry entry = wanted ? place(load.id().key(), value, attributes) : null;
            if (entry == null) {
                shared.loads().unregister(load);
            } else {
                shared.loads().markStale(load.id());
                listener.loaded(entry);
            }
            return entry;
        } finally {
            keyLock.unlock();
        }
    }

    /** Drops a key and marks its loads stale; returns the dropped entry or null. */
    public @Nullable RegionEntry drop(KeyRef id) {
        return drop(id, Long.MAX_VALUE);
    }

    /** Works like {@link #drop(KeyRef)}, but spares an entry that was shared after a time. */
    public @Nullable RegionEntry drop(KeyRef id, long issued) {
        ReentrantLock keyLock = shared.keyLocks().of(id);
        keyLock.lock();
        try {
            shared.loads().markStale(id);
            RegionEntry present = store.peek(id.key());
            if (present != null && present.sharedAt() > issued) {
                return null;
            }
            RegionEntry entry = present != null && discard(present) ? present : null;
            // A late invalidation of a peer must not become a new removal.
            if (entry != null || issued == Long.MAX_VALUE) {
                listener.dropped(id.key());
            }
            return entry;
        } finally {
            keyLock.unlock();
        }
    }

    /**
     * Drops the entries with a tag, and marks the loads with that tag as stale.
     *
     * @param issued the time after which shared entries are spared
     * @param dropped receives the dropped entries
     * @return the keys that are now invalid
     */
    public List<KeyRef> dropTagged(String tag, long issued, Map<KeyRef, RegionEntry> dropped) {
        // Loads first: a load that completes meanwhile has indexed its entry by then.
        List<KeyRef> keys = markLoadsStale(load -> load.tags().contains(tag));
        dropAll(
                tags.of(tag),
                entry -> entry.sharedAt() <= issued && entry.attributes().tags().contains(tag),
                keys,
                dropped);
        return keys;
    }

    /** Like {@link #dropTagged}, for the keys that match a pattern. */
    public List<KeyRef> dropMatching(
            KeyPattern pattern, long issued, Map<KeyRef, RegionEntry> dropped) {
        List<KeyRef> keys = markLoadsStale(load -> pattern.matches(load.id().key()));
        dropAll(
                store.entries(),
                entry -> entry.sharedAt() <= issued && pattern.matches(entry.key()),
                keys,
                dropped);
        return keys;
    }

    /** Marks the matching loads of this region as stale, and returns their keys in a new list. */
    public List<KeyRef> markLoadsStale(Predicate<InFlightLoad> fits) {
        return new ArrayList<>(
                shared.loads()
                        .markAllStale(load -> load.id().region().equals(name) && fits.test(load)));
    }

    private void dropAll(
            Iterable<RegionEntry> candidates,
            Predicate<RegionEntry> fits,
            List<KeyRef> keys,
            Map<KeyRef, RegionEntry> dropped) {
        for (RegionEntry candidate : candidates) {
            if (fits.test(candidate)) {
                KeyRef id = candidate.id();
                keys.add(id);
                // The key may have a newer entry by now, which is tested again under its lock.
                RegionEntry entry = dropIf(id, fits);
                if (entry != null) {
                    dropped.put(id, entry);
                }
            }
        }
    }

    /** Drops the entry of a key if it matches; returns the dropped entry or null. */
    public @Nullable RegionEntry dropIf(KeyRef id, Predicate<RegionEntry> fits) {
        ReentrantLock keyLock = shared.keyLocks().of(id);
        keyLock.lock();
        try {
            RegionEntry entry = takeOut(id, fits);
            if (entry != null) {
                // A load of this key either started earlier or is refreshing the dropped entry.
                shared.loads().markStale(id);
                listener.dropped(id.key());
            }
            return entry;
        } finally {
            keyLock.unlock();
        }
    }

    /** Drops the entry of a key if it matches, on this node only. */
    public @Nullable RegionEntry dropLocally(KeyRef id, Predicate<RegionEntry> fits) {
        ReentrantLock keyLock = shared.keyLocks().of(id);
        keyLock.lock();
        try {
            RegionEntry entry = takeOut(id, fits);
            if (entry != null) {
                listener.evicted(entry);
            }
            return entry;
        } finally {
            keyLock.unlock();
        }
    }

    /** Drops a key without notifying the cluster. The caller holds the key lock. */
    public @Nullable RegionEntry dropSilently(KeyRef id) {
        return takeOut(id, present -> true);
    }

    /** Returns whether an entry is still stored. */
    public boolean holds(RegionEntry entry) {
        return store.peek(entry.key()) == entry;
    }

    public long size() {
        return store.size();
    }

    /** Removes an entry from the store and the indexes. The caller holds the key lock. */
    public boolean discard(RegionEntry entry) {
        if (!store.remove(entry)) {
            return false;
        }
        capacity.release(entry);
        unindex(entry);
        return true;
    }

    /** Stores a peer's value; returns null if it is too large. The caller holds the key lock. */
    public @Nullable RegionEntry accept(KeyRef id, Payload value, EntryAttributes attributes) {
        if (!capacity.fits(value.size())) {
            shared.loads().markStale(id);
            return null;
        }
        RegionEntry entry = place(id.key(), value, attributes);
        shared.loads().markStale(id);
        return entry;
    }

    public ReentrantLock keyLock(KeyRef id) {
        return shared.keyLocks().of(id);
    }

    private @Nullable RegionEntry takeOut(KeyRef id, Predicate<RegionEntry> fits) {
        RegionEntry entry = store.peek(id.key());
        return entry != null && fits.test(entry) && discard(entry) ? entry : null;
    }

    @Override
    public void removed(RegionEntry entry, RemovalReason reason) {
        if (reason != RemovalReason.REPLACED) {
            capacity.release(entry);
            counters.countEviction(reason);
            shared.recordEviction(entry, reason);
            listener.evicted(entry);
        }
        unindex(entry);
    }

    private void index(RegionEntry entry) {
        EntryAttributes attributes = entry.attributes();
        if (!attributes.isPlain()) {
            attributes.tags().forEach(tag -> tags.add(tag, entry));
            attributes.inputs().forEach(input -> shared.dependents().add(input, entry));
        }
    }

    private void unindex(RegionEntry entry) {
        EntryAttributes attributes = entry.attributes();
        if (!attributes.isPlain()) {
            attributes.tags().forEach(tag -> tags.remove(tag, entry));
            attributes.inputs().forEach(input -> shared.dependents().remove(input, entry));
        }
    }

    private RegionEntry write(String key, Payload value, EntryAttributes attributes) {
        capacity.admit(name, key, value.size());
        return wrote(place(key, value, attributes));
    }

    private RegionEntry entry(String key, MutableStructure value, EntryAttributes attributes) {
        long millis = shared.clock().millis();
        return new RegionEntry(this, key, value, versions.incrementAndGet(), millis, attributes);
    }

    private RegionEntry wrote(RegionEntry entry) {
        // After storing, so that a load that starts from now on finds the entry.
        shared.loads().markStale(name, entry.key());
        listener.wrote(entry);
        return entry;
    }

    private RegionEntry place(String key, Payload value, EntryAttributes attributes) {
        return place(
                new RegionEntry(
                        this,
                        key,
                        value,
                        versions.incrementAndGet(),
                        shared.clock().millis(),
                        attributes));
    }

    private RegionEntry place(RegionEntry entry) {
        // Index before storing, so that an invalidation finds every readable entry.
        index(entry);
        store.put(entry);
        if (removed) {
            discard(entry);
        }
        capacity.evictToLimit(store);
        return entry;
    }

    @Override
    public void grew(int counted, int taken) {
        capacity.grew(counted, taken);
    }

    public RegionHeap heap() {
        return capacity.heap();
    }

    /** Frees heap; see {@link RegionCapacity#reclaim}. */
    long reclaim(long wanted, boolean atLeast) {
        return capacity.reclaim(store, wanted, atLeast);
    }
}
