package io.mpreg.engine.cache.operation;

import io.mpreg.api.cache.EntryEvent;
import io.mpreg.engine.cache.region.CacheCluster;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.cache.region.SharedRegionState;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.spi.KeyPattern;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.spi.VariantKeys;
import io.mpreg.engine.cache.store.RegionEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Drops entries together with their transitive dependents.
 *
 * <p><b>Threads.</b> Thread-safe; drops entries under {@link SharedRegionState#cascadeLock}, holds
 * one key lock at a time, and publishes events after releasing both.
 */
public final class InvalidationCascade {

    /** The selection of entries whose input was evicted or has expired. */
    private static final Invalidation LOST_INPUT = Invalidation.dependency("");

    private final Regions regions;
    private final SharedRegionState shared;
    private final CacheEventPublisher events;
    private final CacheCluster cluster;

    public InvalidationCascade(
            Regions regions,
            SharedRegionState shared,
            CacheEventPublisher events,
            CacheCluster cluster) {
        this.regions = regions;
        this.shared = shared;
        this.events = events;
        this.cluster = cluster;
    }

    /** Carries out an invalidation and returns the number of entries dropped. */
    public int invalidate(String name, Invalidation invalidation, ChangeCause origin) {
        return invalidate(name, invalidation, origin, Long.MAX_VALUE);
    }

    /**
     * Carries out an invalidation of a peer. It may arrive late, so it spares the entries that
     * atomic operations have written since.
     *
     * @param issued the peer's hybrid clock at the invalidation; 0 to drop copies only
     */
    public int invalidate(String name, Invalidation invalidation, ChangeCause origin, long issued) {
        ChangeCause cause = origin.selecting(invalidation);
        Map<KeyRef, RegionEntry> dropped = new LinkedHashMap<>();
        Lock lock = shared.cascadeLock();
        lock.lock();
        try {
            drop(name, invalidation, issued, dropped);
            notifyCluster(name, invalidation, cause);
        } finally {
            lock.unlock();
        }
        // Only the origin reports a key without an entry, or rules would echo between nodes.
        if (invalidation.by() == Invalidation.By.KEY && cause.isOriginal()) {
            KeyRef id = new KeyRef(name, invalidation.value());
            if (!dropped.containsKey(id)) {
                events.invalidated(id, null, cause);
            }
        }
        announce(dropped, cause);
        processEvictions();
        events.changes().invalidated(name, invalidation, cause);
        return dropped.size();
    }

    private void drop(
            String name, Invalidation invalidation, long issued, Map<KeyRef, RegionEntry> dropped) {
        Region region = regions.find(name);
        List<KeyRef> keys =
                switch (invalidation.by()) {
                    case KEY ->
                            dropKey(
                                    region,
                                    new KeyRef(name, CacheNames.key(invalidation.value())),
                                    issued,
                                    dropped);
                    case PATTERN -> {
                        KeyPattern pattern = KeyPattern.of(invalidation.value());
                        yield region == null
                                ? List.of()
                                : region.invalidator().dropMatching(pattern, issued, dropped);
                    }
                    case TAG -> {
                        String tag = CacheNames.tag(invalidation.value());
                        yield region == null
                                ? List.of()
                                : region.invalidator().dropTagged(tag, issued, dropped);
                    }
                    case DEPENDENCY -> CacheNames.inputs(name, invalidation.value());
                };
        dropDependents(
                keys,
                invalidation.by() == Invalidation.By.DEPENDENCY ? Set.copyOf(keys) : Set.of(),
                (entry, fits) ->
                        Region.of(entry)
                                .invalidator()
                                .dropIf(
                                        entry.id(),
                                        fits.and(present -> present.sharedAt() <= issued)),
                dropped);
    }

    private List<KeyRef> dropKey(
            @Nullable Region region, KeyRef id, long issued, Map<KeyRef, RegionEntry> dropped) {
        RegionEntry entry = null;
        if (region != null) {
            entry = region.invalidator().dropKey(id, issued, EntryEvent.Kind.INVALIDATED);
        } else {
            shared.loads().markAllStale(load -> load.id().equals(id));
        }
        if (entry != null) {
            dropped.put(id, entry);
        }
        return List.of(id);
    }

    private void notifyCluster(String name, Invalidation invalidation, ChangeCause cause) {
        if (!cause.remote()) {
            cluster.invalidated(name, invalidation);
        }
    }

    /** Drops the dependents of a key that a peer removed, except those the peer drops itself. */
    public void dropDependentsOfPeerKey(KeyRef id, Predicate<RegionEntry> sent, ChangeCause cause) {
        cascadeFrom(
                List.of(id),
                (entry, fits) ->
                        Region.of(entry).invalidator().dropIf(entry.id(), fits.and(sent.negate())),
                cause.selecting(Invalidation.dependency(id.toString())));
    }

    /** Drops the dependents of keys that may be stale, on this node only. */
    public void dropDependentsLocally(List<KeyRef> keys) {
        if (!keys.isEmpty()) {
            cascadeFrom(
                    keys,
                    (entry, fits) -> Region.of(entry).invalidator().dropLocally(entry.id(), fits),
                    ChangeCause.ofPeer("").selecting(LOST_INPUT));
        }
    }

    /** Drops the dependents of some keys under the lock, and announces them after it. */
    private void cascadeFrom(List<KeyRef> keys, Dropper taking, ChangeCause cause) {
        Map<KeyRef, RegionEntry> dropped = new LinkedHashMap<>();
        Lock lock = shared.cascadeLock();
        lock.lock();
        try {
            dropDependents(keys, Set.of(), taking, dropped);
        } finally {
            lock.unlock();
        }
        announce(dropped, cause);
        processEvictions();
    }

    /** Removes the entry of a key and invalidates its dependents. */
    boolean remove(KeyRef id, ChangeCause origin) {
        ChangeCause cause = origin.selecting(Invalidation.key(id.key()));
        Region region = regions.find(id.region());
        Map<KeyRef, RegionEntry> dropped = new LinkedHashMap<>();
        RegionEntry entry;
        Lock lock = shared.cascadeLock();
        lock.lock();
        try {
            entry =
                    region == null
                            ? null
                            : region.invalidator()
                                    .dropKey(id, Long.MAX_VALUE, EntryEvent.Kind.REMOVED);
            dropDependents(List.of(id), dropped);
            notifyCluster(id.region(), Invalidation.key(id.key()), cause);
        } finally {
            lock.unlock();
        }

        announceRemoval(id, entry, dropped, cause);
        return entry != null;
    }

    /** Invalidates the dependents of an entry that an atomic operation has removed. */
    void removed(RegionEntry entry, ChangeCause origin) {
        KeyRef id = entry.id();
        ChangeCause cause = origin.selecting(Invalidation.key(id.key()));
        Map<KeyRef, RegionEntry> dropped = new LinkedHashMap<>();
        Lock lock = shared.cascadeLock();
        lock.lock();
        try {
            dropDependents(List.of(id), dropped);
            // Not the key itself, which may have a new entry by now.
            notifyCluster(id.region(), Invalidation.dependency(id.key()), cause);
        } finally {
            lock.unlock();
        }
        announceRemoval(id, entry, dropped, cause);
    }

    private void announceRemoval(
            KeyRef id,
            @Nullable RegionEntry entry,
            Map<KeyRef, RegionEntry> dependents,
            ChangeCause cause) {
        if (entry != null) {
            events.removed(entry, cause);
        }
        announce(dependents, cause);
        processEvictions();
        events.changes().invalidated(id.region(), Invalidation.key(id.key()), cause);
    }

    /** Removes all entries of a region and invalidates their dependents in other regions. */
    long clear(Region region, ChangeCause origin) {
        ChangeCause cause = origin.selecting(Invalidation.pattern("#"));
        Map<KeyRef, RegionEntry> dropped = new LinkedHashMap<>();
        List<RegionEntry> removed;
        Lock lock = shared.cascadeLock();
        lock.lock();
        try {
            removed =
                    dropAll(
                            region,
                            id ->
                                    region.invalidator()
                                            .dropKey(
                                                    id,
                                                    Long.MAX_VALUE,
                                                    EntryEvent.Kind.INVALIDATED),
                            dropped);
            notifyCluster(region.name(), Invalidation.pattern("#"), cause);
        } finally {
            lock.unlock();
        }
        removed.forEach(entry -> events.removed(entry, cause));
        long count = removed.size();
        count += dropped.keySet().stream().filter(id -> id.region().equals(region.name())).count();
        announce(dropped, cause);
        processEvictions();
        events.changes().invalidated(region.name(), Invalidation.pattern("#"), cause);
        return count;
    }

    /**
     * Removes a region and invalidates the dependents of its entries.
     *
     * @return whether the region existed
     */
    public boolean removeRegion(String name, ChangeCause origin) {
        ChangeCause cause = origin.selecting(Invalidation.pattern("#"));
        if (!cause.remote()) {
            cluster.regionRemoved(name);
        }
        Map<KeyRef, RegionEntry> dropped = new LinkedHashMap<>();
        List<RegionEntry> removed = new ArrayList<>();
        Region region;
        Lock lock = shared.cascadeLock();
        lock.lock();
        try {
            region = regions.remove(name);
            if (region != null) {
                removed =
                        dropAll(
                                region,
                                id -> region.invalidator().dropLocally(id, any -> true),
                                dropped);
            }
        } finally {
            lock.unlock();
        }
        if (region != null) {
            removed.forEach(entry -> events.removed(entry, cause));
            announce(dropped, cause);
            region.close();
            processEvictions();
            events.removed(region, cause);
        }
        events.changes().invalidated(name, Invalidation.pattern("#"), cause);
        return region != null;
    }

    /** Drops and returns all entries of a region, and adds their dependents to {@code dropped}. */
    private List<RegionEntry> dropAll(
            Region region,
            Function<KeyRef, @Nullable RegionEntry> drop,
            Map<KeyRef, RegionEntry> dropped) {
        Collection<KeyRef> keys = region.invalidator().markLoadsStale(load -> true);
        List<RegionEntry> removed = new ArrayList<>();
        for (RegionEntry found : region.entries()) {
            RegionEntry entry = drop.apply(found.id());
            if (entry != null) {
                removed.add(entry);
                if (shared.dependents().has(entry.id())) {
                    keys.add(entry.id());
                }
            }
        }
        dropDependents(keys, dropped);
        return removed;
    }

    /**
     * Finishes evictions and expiries outside the locks: reclaims memory, drops orphaned dependents
     * and publishes the events.
     */
    public void processEvictions() {
        if (!shared.evictionsPending()) {
            return;
        }
        shared.clearEvictionsPending();
        regions.reclaim(shared.takeOwed());
        RegionEntry orphaned;
        while ((orphaned = shared.nextOrphan()) != null) {
            if (Region.of(orphaned).invalidator().dropLocally(orphaned.id(), orphaned::equals)
                    != null) {
                Region.of(orphaned).counters().countInvalidation();
                events.invalidated(
                        orphaned.id(), orphaned, ChangeCause.REQUEST.selecting(LOST_INPUT));
            }
        }
        SharedRegionState.Eviction left;
        while ((left = shared.nextEviction()) != null) {
            events.evicted(left.entry(), left.reason());
        }
        shared.changes().publish(events::changed);
    }

    /** Drops the current entry of a key if it matches, and returns it; otherwise returns null. */
    private interface Dropper {
        @Nullable RegionEntry drop(RegionEntry entry, Predicate<RegionEntry> fits);
    }

    private void dropDependents(Collection<KeyRef> from, Map<KeyRef, RegionEntry> dropped) {
        dropDependents(
                from,
                Set.of(),
                (entry, fits) -> Region.of(entry).invalidator().dropIf(entry.id(), fits),
                dropped);
    }

    /** Drops the transitive dependents of the keys, except the keys in {@code kept}. */
    private void dropDependents(
            Collection<KeyRef> from,
            Set<KeyRef> kept,
            Dropper taking,
            Map<KeyRef, RegionEntry> dropped) {
        if (shared.dependents().isEmpty() && !shared.loads().anyInFlight()) {
            return;
        }
        Set<KeyRef> seen = new HashSet<>(from);
        Deque<KeyRef> open = new ArrayDeque<>(from);
        while (!open.isEmpty()) {
            KeyRef id = open.remove();
            if (VariantKeys.isVariant(id.key())) {
                // An entry that was computed from a variant names its base key as the input.
                KeyRef base = new KeyRef(id.region(), VariantKeys.base(id.key()));
                if (seen.add(base)) {
                    open.add(base);
                }
            }
            // Loads first: a load that completes meanwhile has indexed its entry by then.
            for (KeyRef loading :
                    shared.loads()
                            .markAllStale(f -> f.inputs().contains(id) && !kept.contains(f.id()))) {
                if (seen.add(loading)) {
                    open.add(loading);
                }
            }
            for (RegionEntry dependent : shared.dependents().of(id)) {
                if (kept.contains(dependent.id())) {
                    continue;
                }
                RegionEntry taken =
                        taking.drop(dependent, e -> e.attributes().inputs().contains(id));
                if (taken != null) {
                    dropped.put(taken.id(), taken);
                }
                if (seen.add(dependent.id())) {
                    open.add(dependent.id());
                }
            }
        }
    }

    private void announce(Map<KeyRef, RegionEntry> dropped, ChangeCause cause) {
        dropped.values().forEach(entry -> Region.of(entry).counters().countInvalidation());
        dropped.forEach((id, entry) -> events.invalidated(id, entry, cause));
    }
}
