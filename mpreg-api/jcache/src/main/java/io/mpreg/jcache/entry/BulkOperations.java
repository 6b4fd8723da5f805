package io.mpreg.jcache.entry;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.jcache.codec.EntryCodec;
import io.mpreg.jcache.turn.Turns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.cache.Cache;
import javax.cache.event.CacheEntryListenerException;

/**
 * The operations on many keys. Each key is changed atomically, but not all together. The loader and
 * the writer get the keys in batches, which are claimed meanwhile.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <K> the keys
 * @param <V> the values
 */
public final class BulkOperations<K, V> {
    /** The number of keys in one request or call. All are claimed within one lease. */
    public static final int BATCH = 128;

    private final EntryUpdates<K, V> updates;
    private final EntryCodec<K, V> codec;
    private final BackingStore<K, V> store;

    /** Creates the operations of a cache. */
    public BulkOperations(EntryUpdates<K, V> updates) {
        this.updates = updates;
        this.codec = updates.codec;
        this.store = updates.store;
    }

    /** Checks keys, and returns them by their names. */
    public Map<String, K> named(Collection<? extends K> keys) {
        Map<String, K> named = new LinkedHashMap<>();
        for (K key : Objects.requireNonNull(keys, "keys")) {
            named.put(codec.key(key).name(), key);
        }
        return named;
    }

    private static <T> void inBatches(Collection<T> all, Consumer<List<T>> action) {
        List<T> list = List.copyOf(all);
        for (int from = 0; from < list.size(); from += BATCH) {
            action.accept(list.subList(from, Math.min(from + BATCH, list.size())));
        }
    }

    /** Returns the values of the keys that have one, or for which the loader has one. */
    public Map<K, V> getAll(Collection<? extends K> keys) {
        Map<K, V> values = new LinkedHashMap<>();
        List<K> missing = new ArrayList<>();
        inBatches(
                named(keys).entrySet(),
                batch -> {
                    long start = updates.counters.start();
                    Map<String, Value> found =
                            updates.link
                                    .region()
                                    .getAll(batch.stream().map(Map.Entry::getKey).toList());
                    for (Map.Entry<String, K> key : batch) {
                        Value present = found.get(key.getKey());
                        V value =
                                updates.read(
                                        codec.key(key.getValue()),
                                        present == null ? null : present.payload(),
                                        start);
                        start = updates.counters.start();
                        if (value != null) {
                            values.put(key.getValue(), value);
                        } else {
                            missing.add(key.getValue());
                        }
                    }
                });
        if (store.readsThrough()) {
            load(missing, false, values::put);
        }
        return values;
    }

    /** Loads keys, if the cache has a loader. */
    public void loadAll(Collection<K> keys, boolean replaces) {
        if (store.hasLoader()) {
            load(keys, replaces, (key, value) -> {});
        }
    }

    private void load(Collection<K> keys, boolean replaces, BiConsumer<K, V> results) {
        inBatches(
                keys,
                batch ->
                        claimed(
                                batch,
                                drafts -> {
                                    List<Draft<K, V>> wanted = new ArrayList<>();
                                    for (Draft<K, V> draft : drafts) {
                                        V present = replaces ? null : draft.found();
                                        if (present == null) {
                                            wanted.add(draft);
                                        } else {
                                            results.accept(draft.key, present);
                                        }
                                    }
                                    loadInto(wanted, results);
                                }));
    }

    private void loadInto(List<Draft<K, V>> drafts, BiConsumer<K, V> results) {
        if (drafts.isEmpty()) {
            return;
        }
        Map<K, V> loaded = store.loadAll(drafts.stream().map(draft -> draft.key).toList());
        for (Draft<K, V> draft : drafts) {
            V value = loaded.get(draft.key);
            if (value != null) {
                draft.loaded(codec.checked(value));
                results.accept(draft.key, value);
            }
        }
    }

    /** Writes entries. If the writer fails, those that it has taken are in the cache. */
    public void putAll(Map<? extends K, ? extends V> entries) {
        Objects.requireNonNull(entries, "map").values().forEach(codec::checked);
        Collection<K> keys = named(entries.keySet()).values();
        Function<K, V> values = key -> Objects.requireNonNull(entries.get(key));
        if (store.writesThrough()) {
            inBatches(keys, batch -> claimed(batch, drafts -> write(drafts, values)));
        } else if (updates.isPlain()) {
            keys.forEach(key -> updates.putPlainly(key, values.apply(key)));
            updates.link.region().awaitPeers();
        } else if (updates.canOverlap()
                && entries.values().stream().noneMatch(HibernateEntries::includes)) {
            inBatches(keys, batch -> overlap(batch, draft -> draft.put(values.apply(draft.key))));
        } else {
            each(keys, key -> updates.put(key, values.apply(key)));
        }
    }

    private void write(List<Draft<K, V>> drafts, Function<K, V> values) {
        IdentityHashMap<Object, Draft<K, V>> byEntry = new IdentityHashMap<>();
        List<Cache.Entry<? extends K, ? extends V>> left = new ArrayList<>();
        for (Draft<K, V> draft : drafts) {
            draft.value = values.apply(draft.key);
            draft.encoded();
            MpregEntry<K, V> entry = new MpregEntry<>(draft.key, draft.value);
            byEntry.put(entry, draft);
            left.add(entry);
        }
        try {
            store.write(writer -> writer.writeAll(left));
            left.clear();
        } finally {
            left.forEach(byEntry::remove);
            byEntry.values().forEach(draft -> draft.action = Draft.Action.PUT);
        }
    }

    /** Removes entries. If the writer fails, those that it has deleted are gone from the cache. */
    public void removeAll(Collection<? extends K> given) {
        Collection<K> keys = named(given).values();
        if (store.writesThrough()) {
            inBatches(keys, batch -> claimed(batch, this::delete));
        } else if (updates.isPlain()) {
            keys.forEach(updates::removePlainly);
            updates.link.region().awaitPeers();
        } else if (updates.canOverlap()) {
            inBatches(keys, batch -> overlap(batch, Draft::remove));
        } else {
            each(keys, key -> updates.removal(key));
        }
    }

    private void delete(List<Draft<K, V>> drafts) {
        List<K> left = new ArrayList<>(drafts.stream().map(draft -> draft.key).toList());
        try {
            store.write(writer -> writer.deleteAll(left));
            left.clear();
        } finally {
            drafts.stream().filter(draft -> !left.contains(draft.key)).forEach(Draft::remove);
        }
    }

    /* A listener's failure must not keep the other keys from being changed. */
    private static <T> void each(Collection<T> all, Consumer<T> action) {
        each(all, CacheEntryListenerException.class, action);
    }

    /** Runs an action for all, and then throws the first failure of a type. */
    private static <T> void each(
            Collection<T> all, Class<? extends RuntimeException> deferred, Consumer<T> action) {
        RuntimeException first = null;
        for (T one : all) {
            try {
                action.accept(one);
            } catch (RuntimeException e) {
                if (!deferred.isInstance(e)) {
                    throw e;
                }
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** Makes unconditional changes in the round trips of one. */
    private void overlap(List<K> keys, Consumer<Draft<K, V>> decision) {
        AtomicLong start = new AtomicLong(updates.counters.start());
        CacheClient region = updates.link.region();
        List<Draft<K, V>> drafts =
                keys.stream()
                        .map(key -> updates.draft(region, key, codec.key(key), false))
                        .toList();
        drafts.forEach(decision);
        List<Turns.Turn> turns = new ArrayList<>();
        try {
            takeTurns(region, drafts, false, turns);
            turns.forEach(turn -> turn.respectLine(region));
            updates.attemptTogether(region, drafts);
            each(
                    drafts,
                    RuntimeException.class,
                    draft -> {
                        updates.apply(region, draft);
                        updates.finish(draft, start.getAndSet(updates.counters.start()));
                    });
        } finally {
            turns.forEach(Turns.Turn::close);
        }
    }

    /** Claims keys, lets a decision fill their drafts, and applies these even if it fails. */
    private void claimed(List<K> keys, Consumer<List<Draft<K, V>>> decision) {
        long start = updates.counters.start();
        CacheClient region = updates.link.region();
        List<Draft<K, V>> drafts =
                keys.stream()
                        .map(key -> updates.draft(region, key, codec.key(key), false))
                        .toList();
        boolean early = updates.isEarly();
        drafts.forEach(draft -> draft.early = early);
        List<Turns.Turn> turns = new ArrayList<>();
        List<Draft<K, V>> applied = new ArrayList<>();
        try {
            takeTurns(region, drafts, early, turns);
            if (!early) {
                Turns.claimAll(region, turns);
            }
            try {
                decision.accept(drafts);
            } finally {
                if (!early && updates.canOverlap()) {
                    updates.attemptTogether(region, drafts);
                }
                applyAll(region, drafts, applied);
            }
        } finally {
            try {
                Turns.releaseAll(region, turns);
                each(applied, draft -> updates.finish(draft, start));
            } finally {
                turns.forEach(Turns.Turn::close);
            }
        }
    }

    /* All batches take their keys in one order, so that two of them do not wait for each other. */
    private void takeTurns(
            CacheClient region, List<Draft<K, V>> drafts, boolean early, List<Turns.Turn> taken) {
        for (String name : drafts.stream().map(draft -> draft.stored.name()).sorted().toList()) {
            taken.add(updates.turns.take(name));
            if (!early) {
                updates.early.settle(region, name);
            }
        }
    }

    private void applyAll(CacheClient region, List<Draft<K, V>> drafts, List<Draft<K, V>> applied) {
        MpregException first = null;
        for (Draft<K, V> draft : drafts) {
            try {
                if (draft.changes() && first instanceof MpregUnavailableException) {
                    // Each further attempt would wait for the cluster again.
                    region.invalidate(draft.stored.name());
                } else if (draft.changes()) {
                    updates.enforce(region, draft);
                    applied.add(draft);
                } else if (draft.action == Draft.Action.LOAD
                        && first == null
                        && updates.apply(region, draft).applied()) {
                    applied.add(draft);
                }
            } catch (MpregException refused) {
                first = first == null ? refused : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
