package io.mpreg.jcache.event;

import io.mpreg.jcache.link.CacheErrors;
import javax.cache.Cache;
import javax.cache.event.CacheEntryEvent;
import javax.cache.event.EventType;
import org.jspecify.annotations.Nullable;

/**
 * The change of an entry, as a listener gets it. It has the old value whether or not the listener
 * requires it; that is also the value of a removal or expiry.
 *
 * @param <K> the keys
 * @param <V> the values
 * @since 0.3
 */
@SuppressWarnings("serial") // its source cannot be serialized either
public final class MpregEntryEvent<K, V> extends CacheEntryEvent<K, V> {
    private static final long serialVersionUID = 1L;

    private final K key;
    private final V value;
    private final @Nullable V oldValue;

    MpregEntryEvent(Cache<K, V> source, EventType type, K key, V value, @Nullable V oldValue) {
        super(source, type);
        this.key = key;
        this.value = value;
        this.oldValue = oldValue;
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
    public @Nullable V getOldValue() {
        return oldValue;
    }

    @Override
    public boolean isOldValueAvailable() {
        return oldValue != null;
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return CacheErrors.unwrap(this, type);
    }
}
