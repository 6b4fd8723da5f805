package io.mpreg.jcache;

import io.mpreg.jcache.cache.MpregJCache;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;

/** The cache managers of a test, each from a provider of its own, as in different applications. */
final class Managers implements AutoCloseable {
    private final List<CacheManager> open = new ArrayList<>();

    /** Opens a manager of the node in this JVM, with names and values of properties in turn. */
    CacheManager local(String... properties) {
        return at(null, null, properties);
    }

    CacheManager at(URI uri, ClassLoader loader, String... properties) {
        Properties given = new Properties();
        for (int i = 0; i < properties.length; i += 2) {
            given.setProperty(properties[i], properties[i + 1]);
        }
        CacheManager manager = new MpregCachingProvider().getCacheManager(uri, loader, given);
        open.add(manager);
        return manager;
    }

    static Cache<Object, Object> untyped(CacheManager manager, String name) {
        return manager.createCache(name, new MutableConfiguration<>());
    }

    static long unreadable(Cache<?, ?> cache) {
        return cache.unwrap(MpregJCache.class).statistics().getUnreadableEntries();
    }

    @Override
    public void close() {
        open.forEach(CacheManager::close);
    }
}
