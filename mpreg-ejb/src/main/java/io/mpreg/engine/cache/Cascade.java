package io.mpreg.engine.cache;

import io.mpreg.engine.cache.peer.KeyRef;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Takes entries out together with everything that depends on them.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; holds one stripe at a time.
 */
final class Cascade {

    private final Regions regions;
    private final Ledger ledger;
    private final Announcer announcer;
    private final CacheCluster cluster;

    Cascade(Regions regions, Ledger ledger, Announcer announcer, CacheCluster cluster) {
        this.regions = regions;
        this.ledger = ledger;
        this.announcer = announcer;
        this.cluster = cluster;
    }

    /** Carries out an invalidation and returns the number of entries dropped. */
    int invalidate(String name, Invalidation what, Cause cause) {
        Region region = regions.find(name);
        Map<KeyRef, Entry> went = new LinkedHashMap<>();
        List<KeyRef> keys =
                switch (what.by()) {
                    case KEY ->
                            dropKey(region, new KeyRef(name, Names.key(what.value())), went, cause);
                    case PATTERN -> {
                        KeyPattern pattern = KeyPattern.of(what.value());
                        yield region == null ? List.of() : region.dropMatching(pattern, went);
                    }
                    case TAG -> {
                        String tag = Names.tag(what.value());
                        yield region == null ? List.of() : region.dropTagged(tag, went);
                    }
                    case DEPENDENCY -> Names.inputs(name, what.value());
                };
        follow(keys, what.by() == Invalidation.By.DEPENDENCY ? Set.copyOf(keys) : Set.of(), went);
        announce(went, cause);
        settle();
        tell(name, what, cause);
        return went.size();
    }

    private List<KeyRef> dropKey(
            @Nullable Region region, KeyRef id, Map<KeyRef, Entry> went, Cause cause) {
        Entry entry = null;
        if (region != null) {
            entry = region.drop(id);
        } else {
            ledger.flights().spoilAll(load -> load.id().equals(id));
        }
        if (entry != null) {
            went.put(id, entry);
        } else {
            announcer.invalidated(id, null, cause);
        }
        return List.of(id);
    }

    private void tell(String name, Invalidation what, Cause cause) {
        if (!cause.remote()) {
            cluster.invalidated(name, what);
        }
    }

    /**
     * Takes out what depends on a key that another node took out and told everybody of, except what
     * that one takes out itself.
     */
    void followed(KeyRef id, Predicate<Entry> told) {
        Map<KeyRef, Entry> went = new LinkedHashMap<>();
        follow(
                List.of(id),
                Set.of(),
                (entry, fits) ->
                        Region.of(entry)
                                .dropIf(
                                        entry.id(),
                                        present -> fits.test(present) && !told.test(present)),
                went);
        announce(went, Cause.ofPeer());
        settle();
    }

    /**
     * Takes out, on this node only, what depends on keys that this node does not trust any more.
     */
    void lost(List<KeyRef> keys) {
        if (keys.isEmpty()) {
            return;
        }
        Map<KeyRef, Entry> went = new LinkedHashMap<>();
        follow(keys, Set.of(), (entry, fits) -> Region.of(entry).dropHere(entry.id(), fits), went);
        announce(went, Cause.ofPeer());
        settle();
    }

    /** Takes out the entry of a key; what depends on it is invalidated. */
    boolean remove(KeyRef id, Cause cause) {
        Region region = regions.find(id.region());
        Entry entry = region == null ? null : region.drop(id);
        Map<KeyRef, Entry> went = new LinkedHashMap<>();
        follow(List.of(id), Set.of(), went);
        if (entry != null) {
            announcer.removed(entry, cause);
        }
        announce(went, cause);
        settle();
        tell(id.region(), Invalidation.key(id.key()), cause);
        return entry != null;
    }

    /** Takes out all entries of a region; what depends on them in others is invalidated. */
    long clear(Region region, Cause cause) {
        Collection<KeyRef> keys = region.markLoadsStale(load -> true);
        long count = 0;
        for (Entry found : region.entries()) {
            Entry entry = region.drop(found.id());
            if (entry != null) {
                count++;
                if (ledger.dependents().has(entry.id())) {
                    keys.add(entry.id());
                }
                announcer.removed(entry, cause);
            }
        }
        Map<KeyRef, Entry> went = new LinkedHashMap<>();
        follow(keys, Set.of(), went);
        count += went.keySet().stream().filter(id -> id.region().equals(region.name())).count();
        announce(went, cause);
        settle();
        tell(region.name(), Invalidation.pattern("#"), cause);
        return count;
    }

    /**
     * Removes a region with all its entries; what depends on them in others is invalidated.
     *
     * @return whether it was there
     */
    boolean removeRegion(String name, Cause cause) {
        Region region = regions.remove(name);
        if (region != null) {
            Collection<KeyRef> keys = region.markLoadsStale(load -> true);
            for (Entry found : region.entries()) {
                Entry entry = region.dropHere(found.id(), any -> true);
                if (entry != null) {
                    if (ledger.dependents().has(entry.id())) {
                        keys.add(entry.id());
                    }
                    announcer.removed(entry, cause);
                }
            }
            Map<KeyRef, Entry> went = new LinkedHashMap<>();
            follow(keys, Set.of(), went);
            announce(went, cause);
            region.close();
            settle();
            announcer.removed(region, cause);
        }
        if (!cause.remote()) {
            cluster.regionRemoved(name);
        }
        return region != null;
    }

    /** Looks after what left by itself: takes out what depended on it, and tells of it. */
    void settle() {
        if (!ledger.unsettled()) {
            return;
        }
        ledger.settling();
        regions.giveBack(ledger.takeOwed());
        Entry doomed;
        while ((doomed = ledger.nextDoomed()) != null) {
            if (Region.of(doomed).dropHere(doomed.id(), doomed::equals) != null) {
                Region.of(doomed).meters().countInvalidation();
                announcer.invalidated(doomed.id(), doomed, Cause.REQUEST);
            }
        }
        Ledger.Left left;
        while ((left = ledger.nextLeft()) != null) {
            announcer.left(left.entry(), left.why());
        }
    }

    /** How an entry is taken out, or its successor, if it fits; null if it does not. */
    private interface Taking {
        @Nullable Entry take(Entry entry, Predicate<Entry> fits);
    }

    /** Takes out what depends on the keys, through any number of steps, except what is kept. */
    private void follow(Collection<KeyRef> from, Set<KeyRef> kept, Map<KeyRef, Entry> went) {
        follow(from, kept, (entry, fits) -> Region.of(entry).dropIf(entry.id(), fits), went);
    }

    private void follow(
            Collection<KeyRef> from, Set<KeyRef> kept, Taking taking, Map<KeyRef, Entry> went) {
        if (ledger.dependents().isEmpty() && !ledger.flights().underWay()) {
            return;
        }
        Set<KeyRef> seen = new HashSet<>(from);
        Deque<KeyRef> open = new ArrayDeque<>(from);
        while (!open.isEmpty()) {
            KeyRef id = open.remove();
            // Loads first: one that ends meanwhile has filed its entry by then.
            for (KeyRef loading :
                    ledger.flights()
                            .spoilAll(f -> f.inputs().contains(id) && !kept.contains(f.id()))) {
                if (seen.add(loading)) {
                    open.add(loading);
                }
            }
            for (Entry dependent : ledger.dependents().of(id)) {
                if (kept.contains(dependent.id())) {
                    continue;
                }
                Entry taken = taking.take(dependent, e -> e.traits().inputs().contains(id));
                if (taken != null) {
                    went.put(taken.id(), taken);
                }
                if (seen.add(dependent.id())) {
                    open.add(dependent.id());
                }
            }
        }
    }

    private void announce(Map<KeyRef, Entry> went, Cause cause) {
        went.values().forEach(entry -> Region.of(entry).meters().countInvalidation());
        went.forEach((id, entry) -> announcer.invalidated(id, entry, cause));
    }
}
