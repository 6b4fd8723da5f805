package io.mpreg.jcache.entry;

import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.ScanPage;
import io.mpreg.jcache.codec.StoredKey;
import io.mpreg.jcache.link.CacheErrors;
import io.mpreg.jcache.turn.Claim;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import javax.cache.Cache;
import org.jspecify.annotations.Nullable;

/**
 * A walk through a cache that holds one page of keys and a few values at a time. An entry that
 * exists throughout appears once.
 *
 * <p><b>Threads.</b> For one thread.
 *
 * @param <K> the keys
 * @param <V> the values
 */
public final class EntryIterator<K, V> implements Iterator<Cache.Entry<K, V>> {
    /** The node looks at all keys for each page, so pages are large. */
    static final int PAGE = 4096;

    private static final int VALUES = 16;

    private final EntryUpdates<K, V> updates;
    private final Runnable checkOpen;
    private final Deque<String> names = new ArrayDeque<>();
    private Iterator<Map.Entry<String, Value>> values = Collections.emptyIterator();
    private Optional<String> cursor = Optional.empty();
    private boolean lastPage;
    private @Nullable Found<K, V> next;
    private @Nullable K last;

    private record Found<K, V>(K key, StoredKey stored, V value, Payload payload) {}

    /** Creates an iterator; it fails once its cache's check does. */
    public EntryIterator(EntryUpdates<K, V> updates, Runnable checkOpen) {
        this.updates = updates;
        this.checkOpen = checkOpen;
    }

    @Override
    public boolean hasNext() {
        checkOpen.run();
        while (next == null && hasMore()) {
            CacheErrors.run(this::advance);
        }
        return next != null;
    }

    private void advance() {
        if (values.hasNext()) {
            Map.Entry<String, Value> entry = values.next();
            Payload payload = entry.getValue().payload();
            K key = updates.codec.keyOf(entry.getKey(), payload);
            if (key != null) {
                StoredKey stored = updates.codec.key(key);
                V value = updates.codec.decode(stored, payload);
                next = value == null ? null : new Found<>(key, stored, value, payload);
            }
        } else if (!names.isEmpty()) {
            List<String> batch = names.stream().limit(VALUES).toList();
            values = updates.link.region().getAll(batch).entrySet().iterator();
            batch.forEach(name -> names.removeFirst());
        } else {
            ScanPage page = updates.link.region().scan("#", PAGE, cursor);
            page.keys().stream().filter(name -> !Claim.isClaim(name)).forEach(names::add);
            cursor = page.cursor();
            lastPage = cursor.isEmpty();
        }
    }

    private Found<K, V> take() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        Found<K, V> found = Objects.requireNonNull(next);
        next = null;
        return found;
    }

    @Override
    public Cache.Entry<K, V> next() {
        long start = updates.counters.start();
        Found<K, V> found = take();
        last = found.key;
        CacheErrors.run(() -> updates.accessed(found.stored, found.payload));
        updates.counters.read(true, start);
        return new MpregEntry<>(found.key, found.value);
    }

    /**
     * Removes the remaining entries, also those that cannot be read here. They count as no reads.
     */
    public void removeRest(BulkOperations<K, V> bulk) {
        List<K> keys = new ArrayList<>();
        while (hasMore()) {
            checkOpen.run();
            if (!values.hasNext()) {
                advance();
                continue;
            }
            Map.Entry<String, Value> entry = values.next();
            K key = updates.codec.keyOf(entry.getKey(), entry.getValue().payload());
            if (key != null && updates.codec.key(key).name().equals(entry.getKey())) {
                keys.add(key);
            } else {
                updates.removeNamed(entry.getKey());
            }
            if (keys.size() == BulkOperations.BATCH) {
                bulk.removeAll(keys);
                keys.clear();
            }
        }
        bulk.removeAll(keys);
    }

    private boolean hasMore() {
        return values.hasNext() || !names.isEmpty() || !lastPage;
    }

    @Override
    public void remove() {
        checkOpen.run();
        K key = last;
        if (key == null) {
            throw new IllegalStateException("call next() before each remove()");
        }
        last = null;
        CacheErrors.run(() -> updates.remove(key));
    }
}
