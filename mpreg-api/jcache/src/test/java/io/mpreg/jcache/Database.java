package io.mpreg.jcache;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheLoader;
import javax.cache.integration.CacheWriter;

/** A loader and writer over a map, which notes its calls. */
final class Database implements CacheLoader<Object, Object>, CacheWriter<Object, Object> {
    final Map<Object, Object> rows = new ConcurrentHashMap<>();
    final List<Object> written = Collections.synchronizedList(new ArrayList<>());
    final AtomicInteger loads = new AtomicInteger();
    volatile Runnable afterCall = () -> {};

    MutableConfiguration<Object, Object> behind() {
        return new MutableConfiguration<>()
                .setCacheLoaderFactory(() -> this)
                .setReadThrough(true)
                .setCacheWriterFactory(() -> this)
                .setWriteThrough(true);
    }

    @Override
    public Object load(Object key) {
        loads.incrementAndGet();
        Object row = rows.get(key);
        afterCall.run();
        return row;
    }

    @Override
    public Map<Object, Object> loadAll(Iterable<?> keys) {
        Map<Object, Object> found = new HashMap<>();
        keys.forEach(key -> found.put(key, load(key)));
        return found;
    }

    @Override
    public void write(Cache.Entry<?, ?> entry) {
        rows.put(entry.getKey(), entry.getValue());
        written.add(entry.getValue());
        afterCall.run();
    }

    @Override
    public void writeAll(Collection<Cache.Entry<?, ?>> entries) {
        entries.forEach(this::write);
    }

    @Override
    public void delete(Object key) {
        rows.remove(key);
    }

    @Override
    public void deleteAll(Collection<?> keys) {
        keys.forEach(this::delete);
    }
}
