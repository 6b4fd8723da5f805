package io.mpreg.engine.cache.region;

import io.mpreg.engine.cache.store.RegionEntry;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An index from a tag or an input key to entries, in insertion order.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class EntryIndex<K> {

    private final ConcurrentHashMap<K, Set<RegionEntry>> entries = new ConcurrentHashMap<>();

    void add(K key, RegionEntry entry) {
        entries.compute(
                key,
                (k, present) -> {
                    Set<RegionEntry> set = present == null ? new LinkedHashSet<>(2) : present;
                    set.add(entry);
                    return set;
                });
    }

    void remove(K key, RegionEntry entry) {
        entries.computeIfPresent(
                key,
                (k, present) -> {
                    present.remove(entry);
                    return present.isEmpty() ? null : present;
                });
    }

    /** Returns a snapshot. During a replacement it holds the old entry, the new one, or both. */
    public List<RegionEntry> of(K key) {
        if (!entries.containsKey(key)) {
            return List.of();
        }
        List<RegionEntry> snapshot = new ArrayList<>();
        entries.computeIfPresent(
                key,
                (k, present) -> {
                    snapshot.addAll(present);
                    return present;
                });
        return snapshot;
    }

    public boolean has(K key) {
        return entries.containsKey(key);
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }
}
