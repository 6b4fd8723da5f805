package io.mpreg.engine.cache.region;

import io.mpreg.api.cache.EntryEvent;
import io.mpreg.engine.cache.spi.KeyPattern;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.RegionEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The invalidations of a region. A key is dropped in one of three ways; tags and patterns select
 * entries for the second.
 *
 * <pre>
 * method       the key's loads become stale  other nodes drop the key
 * dropKey      always                        also without an entry here, unless it is late
 * dropIf       if its entry is dropped       if its entry is dropped
 * dropLocally  never                         never
 * </pre>
 *
 * <p><b>Threads.</b> Thread-safe. It holds one key lock at a time.
 */
public final class RegionInvalidator {

    private final String name;
    private final SharedRegionState shared;
    private final RegionContents contents;
    private final CacheCluster.RegionListener listener;

    RegionInvalidator(
            String name,
            SharedRegionState shared,
            RegionContents contents,
            CacheCluster.RegionListener listener) {
        this.name = name;
        this.shared = shared;
        this.contents = contents;
        this.listener = listener;
    }

    /**
     * Drops a key and marks its loads stale; returns the dropped entry or null.
     *
     * @param issued the time after which a shared entry is spared; {@link Long#MAX_VALUE} to spare
     *     none
     */
    public @Nullable RegionEntry dropKey(KeyRef id, long issued, EntryEvent.Kind kind) {
        ReentrantLock keyLock = shared.keyLocks().of(id);
        keyLock.lock();
        try {
            shared.loads().markStale(id);
            RegionEntry present = contents.store().peek(id.key());
            if (present != null && present.sharedAt() > issued) {
                return null;
            }
            RegionEntry entry = present != null && contents.discard(present, kind) ? present : null;
            // A late invalidation of a peer must not become a new removal.
            if (entry != null || issued == Long.MAX_VALUE) {
                listener.dropped(id.key(), kind);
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
                contents.tagged(tag),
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
                contents.store().entries(),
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
            RegionEntry entry = contents.takeOut(id, fits, EntryEvent.Kind.INVALIDATED);
            if (entry != null) {
                // A load of this key either started earlier or is refreshing the dropped entry.
                shared.loads().markStale(id);
                listener.dropped(id.key(), EntryEvent.Kind.INVALIDATED);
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
            RegionEntry entry = contents.takeOut(id, fits, EntryEvent.Kind.INVALIDATED);
            if (entry != null) {
                listener.evicted(entry);
            }
            return entry;
        } finally {
            keyLock.unlock();
        }
    }
}
