package io.mpreg.jcache;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.jcache.cache.CacheOwner;
import io.mpreg.jcache.cache.MpregJCache;
import io.mpreg.jcache.codec.ClassRules;
import io.mpreg.jcache.codec.Conversion;
import io.mpreg.jcache.link.CacheErrors;
import io.mpreg.jcache.link.NodeAccess;
import io.mpreg.jcache.settings.ManagerSettings;
import io.mpreg.jcache.settings.ManagerUri;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.CompleteConfiguration;
import javax.cache.configuration.Configuration;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.spi.CachingProvider;
import org.jspecify.annotations.Nullable;

/**
 * The caches that an application has created on one node. A cache of the same name on another node,
 * or in another application, has the same entries.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Failure.</b> Only {@link #destroyCache} needs a node.
 *
 * @since 0.3
 */
public final class MpregCacheManager implements CacheManager {
    private final MpregCachingProvider provider;
    private final URI uri;
    private final ClassLoader loader;
    private final Properties properties = new Properties();
    private final CacheOwner owner;
    private final Map<String, MpregJCache<?, ?>> caches = new ConcurrentHashMap<>();
    private volatile boolean closed;

    MpregCacheManager(
            MpregCachingProvider provider, URI uri, ClassLoader loader, Properties given) {
        this.provider = provider;
        this.uri = uri;
        this.loader = loader;
        given.stringPropertyNames().forEach(name -> properties.put(name, given.getProperty(name)));
        properties.putAll(given);
        ManagerSettings settings = new ManagerSettings(uri, loader, properties);
        owner =
                new CacheOwner(
                        this,
                        settings,
                        new NodeAccess(settings, loader),
                        new Conversion(loader, settings.classRules()),
                        cache -> caches.remove(cache.getName(), cache));
    }

    void checkSame(Properties asked) {
        owner.settings().checkSame(properties, asked);
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException(
                    "the cache manager " + ManagerUri.shown(uri) + " is closed");
        }
    }

    @Override
    public <K, V, C extends Configuration<K, V>> Cache<K, V> createCache(
            String name, C configuration) {
        checkOpen();
        Objects.requireNonNull(name, "cacheName");
        if (!Objects.requireNonNull(configuration, "configuration").isStoreByValue()) {
            throw new UnsupportedOperationException(
                    ErrorCode.BAD_CONFIGURATION.id()
                            + ": the cache '"
                            + name
                            + "' cannot store by reference, because its entries are shared between JVMs;"
                            + " remove setStoreByValue(false)");
        }
        trustApplication(configuration);
        MpregJCache<K, V> cache;
        synchronized (this) {
            checkOpen();
            if (caches.containsKey(name)) {
                throw CacheErrors.of(
                        MpregException.of(
                                ErrorCode.CONFLICT,
                                "the cache '" + name + "' exists; use getCache"));
            }
            cache = new MpregJCache<>(owner, name, complete(configuration));
            caches.put(name, cache);
        }
        try {
            cache.start();
            return cache;
        } catch (RuntimeException e) {
            cache.close();
            throw e;
        }
    }

    /* The application is where the cache's types are, and where the call comes from. */
    private void trustApplication(Configuration<?, ?> configuration) {
        ClassRules rules = owner.settings().classRules();
        rules.trustJarOf(configuration.getKeyType());
        rules.trustJarOf(configuration.getValueType());
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(
                        frames ->
                                frames.map(StackWalker.StackFrame::getDeclaringClass)
                                        .filter(type -> type != MpregCacheManager.class)
                                        .findFirst())
                .ifPresent(rules::trustJarOf);
    }

    private static <K, V> CompleteConfiguration<K, V> complete(Configuration<K, V> given) {
        return given instanceof CompleteConfiguration<K, V> complete
                ? new MutableConfiguration<>(complete)
                : new MutableConfiguration<K, V>()
                        .setTypes(given.getKeyType(), given.getValueType());
    }

    @Override
    public <K, V> @Nullable Cache<K, V> getCache(
            String name, Class<K> keyType, Class<V> valueType) {
        Cache<K, V> cache = getCache(name);
        Objects.requireNonNull(keyType, "keyType");
        Objects.requireNonNull(valueType, "valueType");
        if (cache != null) {
            @SuppressWarnings("unchecked") // a class literal cannot carry the types
            Configuration<K, V> actual = cache.getConfiguration(Configuration.class);
            if (actual.getKeyType() != keyType || actual.getValueType() != valueType) {
                throw new ClassCastException(
                        "the cache '"
                                + name
                                + "' has keys of "
                                + actual.getKeyType().getTypeName()
                                + " and values of "
                                + actual.getValueType().getTypeName());
            }
        }
        return cache;
    }

    @Override
    @SuppressWarnings("unchecked") // the standard leaves the types to the caller
    public <K, V> @Nullable Cache<K, V> getCache(String name) {
        return (Cache<K, V>) find(name).orElse(null);
    }

    private Optional<MpregJCache<?, ?>> find(String name) {
        checkOpen();
        return Optional.ofNullable(caches.get(Objects.requireNonNull(name, "cacheName")));
    }

    @Override
    public Iterable<String> getCacheNames() {
        checkOpen();
        return caches.keySet().stream().sorted().toList();
    }

    /** Closes a cache if it is open, and removes its region and entries on all nodes. */
    @Override
    public void destroyCache(String name) {
        find(name).ifPresent(MpregJCache::close);
        CacheErrors.run(() -> owner.node().removeRegion(owner.settings().regionOf(name)));
    }

    @Override
    public void enableManagement(String name, boolean enabled) {
        find(name).ifPresent(cache -> cache.enableManagement(enabled));
    }

    @Override
    public void enableStatistics(String name, boolean enabled) {
        find(name).ifPresent(cache -> cache.enableStatistics(enabled));
    }

    /** Closes the caches, the connection and the threads. The regions and their entries stay. */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        provider.forget(this);
        try {
            List.copyOf(caches.values()).forEach(MpregJCache::close);
        } finally {
            owner.node().close();
        }
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public CachingProvider getCachingProvider() {
        return provider;
    }

    @Override
    public URI getURI() {
        return uri;
    }

    @Override
    public ClassLoader getClassLoader() {
        return loader;
    }

    @Override
    public Properties getProperties() {
        return (Properties) properties.clone();
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return CacheErrors.unwrap(this, type);
    }
}
