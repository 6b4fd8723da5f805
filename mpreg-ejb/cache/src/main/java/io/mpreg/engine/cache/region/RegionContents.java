package io.mpreg.engine.cache.region;

import io.mpreg.api.cache.EntryEvent;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.spi.VariantKeys;
import io.mpreg.engine.cache.store.EntryAttributes;
import io.mpreg.engine.cache.store.EntryStore;
import io.mpreg.engine.cache.store.EntryStores;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.cache.store.RemovalReason;
import io.mpreg.wire.cache.EntryOrigin;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The stored entries of a region, with its indexes and its byte count kept in step. Its changes
 * reach neither loads nor other nodes; only evictions are reported.
 *
 * <p><b>Threads.</b> Thread-safe. A caller that stores or removes an entry holds its key lock.
 */
public final class RegionContents implements EntryStore.Listener {

    private final SharedRegionState shared;
    private final RegionCounters counters;
    private final CacheCluster.RegionListener listener;
    private final RegionCapacity capacity;
    private final EntryStore store;

    /** The limits of a region that never evicts; otherwise null. */
    private final @Nullable WriteAdmission admission;

    private final EntryIndex<String> tags = new EntryIndex<>();
    private volatile boolean removed;
    private volatile boolean withheld;
    private volatile boolean hasVariants;

    RegionContents(
            RegionSpec spec,
            CacheSettings settings,
            SharedRegionState shared,
            RegionCapacity capacity,
            RegionCounters counters,
            CacheCluster.RegionListener listener) {
        this.shared = shared;
        this.counters = counters;
        this.listener = listener;
        this.capacity = capacity;
        this.store =
                EntryStores.open(
                        spec,
                        settings,
                        shared.clock(),
                        entry -> shared.dependents().has(entry.id()),
                        this);
        this.admission =
                capacity.evicts()
                        ? null
                        : new WriteAdmission(
                                settings.entriesOf(spec),
                                capacity,
                                store,
                                shared.retained(),
                                counters);
    }

    EntryStore store() {
        return store;
    }

    RegionCapacity capacity() {
        return capacity;
    }

    /**
     * Checks that there is room for a write that begins on this node.
     *
     * @param size the size of the value
     * @throws io.mpreg.api.MpregLimitException otherwise
     */
    RegionEntry admit(RegionEntry next, long size) {
        if (admission == null) {
            capacity.admit(next.owner().name(), next.key(), size);
        } else {
            admission.admit(next);
        }
        return next;
    }

    /** Returns whether there is room for a loaded value. */
    boolean admits(RegionEntry loaded) {
        return admission == null ? capacity.fits(loaded.value().size()) : admission.admits(loaded);
    }

    /** Returns a snapshot of the entries with a tag. */
    List<RegionEntry> tagged(String tag) {
        return tags.of(tag);
    }

    /**
     * Makes all reads miss and keeps no loaded value, or ends that. The entries stay. A region that
     * never evicts is exempt, because its users take a miss for the end of the entry.
     */
    public void withhold(boolean now) {
        withheld = now && capacity.evicts();
    }

    public boolean isWithheld() {
        return withheld;
    }

    /** Discards every entry that is stored from now on. */
    void remove() {
        removed = true;
    }

    boolean isRemoved() {
        return removed;
    }

    /** Returns the entry of a key and counts an access, also while the entries are withheld. */
    @Nullable RegionEntry access(String key) {
        return readable(store.read(key));
    }

    @Nullable RegionEntry peek(String key) {
        return withheld ? null : stored(key);
    }

    /**
     * Returns the entry of a key without counting an access, also while the entries are withheld.
     */
    public @Nullable RegionEntry stored(String key) {
        return readable(store.peek(key));
    }

    private static @Nullable RegionEntry readable(@Nullable RegionEntry entry) {
        return entry == null || entry.orphaned() ? null : entry;
    }

    /** Returns whether an entry is still stored. */
    public boolean holds(RegionEntry entry) {
        return store.peek(entry.key()) == entry;
    }

    RegionEntry place(RegionEntry entry) {
        return place(entry, false);
    }

    /**
     * Stores an entry.
     *
     * @param repeats whether the write is no change if it replaces an equal value
     */
    RegionEntry place(RegionEntry entry, boolean repeats) {
        if (VariantKeys.isVariant(entry.key())) {
            hasVariants = true;
        } else if (hasVariants && !EntryOrigin.hasCall(entry.attributes().origin())) {
            // A value that is put replaces the results of all methods with that key.
            shared.orphanVariants(entry.id());
        }
        // Index before storing, so that an invalidation finds every readable entry.
        index(entry);
        if (shared.changes().watches(entry.owner())) {
            shared.changes().put(store, entry, repeats);
        } else {
            store.put(entry);
        }
        if (removed) {
            discard(entry, EntryEvent.Kind.INVALIDATED);
        }
        capacity.evictToLimit(store);
        return entry;
    }

    /** Removes an entry from the store and the indexes. */
    public boolean discard(RegionEntry entry, EntryEvent.Kind kind) {
        if (!store.remove(entry)) {
            return false;
        }
        shared.changes().ended(entry, kind);
        capacity.release(entry);
        unindex(entry);
        return true;
    }

    /** Discards the entry of a key if it matches, and returns it. */
    public @Nullable RegionEntry takeOut(
            KeyRef id, Predicate<RegionEntry> fits, EntryEvent.Kind kind) {
        RegionEntry entry = store.peek(id.key());
        return entry != null && fits.test(entry) && discard(entry, kind) ? entry : null;
    }

    @Override
    public void grew(int counted, int taken) {
        capacity.grew(counted, taken);
    }

    @Override
    public void leaving(RegionEntry entry, RemovalReason reason) {
        shared.changes()
                .ended(
                        entry,
                        reason == RemovalReason.EXPIRED
                                ? EntryEvent.Kind.EXPIRED
                                : EntryEvent.Kind.EVICTED);
    }

    @Override
    public void removed(RegionEntry entry, RemovalReason reason) {
        if (reason != RemovalReason.REPLACED) {
            leaving(entry, reason);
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
}
