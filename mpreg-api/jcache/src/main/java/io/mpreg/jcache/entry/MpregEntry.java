package io.mpreg.jcache.entry;

import io.mpreg.jcache.link.CacheErrors;
import javax.cache.Cache;

/**
 * A key with its value, as an iterator or a writer gets it.
 *
 * @param <K> the keys
 * @param <V> the values
 * @since 0.3
 */
public final class MpregEntry<K, V> implements Cache.Entry<K, V> {
    private final K key;
    private final V value;

    MpregEntry(K key, V value) {
        this.key = key;
        this.value = value;
    }

    @Override
    public K getKey() {
        return key;
    }

    @Override
    public V getValue() {
        return value;
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return CacheErrors.unwrap(this, type);
    }
}
