package io.mpreg.jcache;

import io.mpreg.jcache.link.CacheErrors;
import io.mpreg.jcache.settings.ManagerUri;
import java.net.URI;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import javax.cache.CacheException;
import javax.cache.CacheManager;
import javax.cache.configuration.OptionalFeature;
import javax.cache.spi.CachingProvider;
import org.jspecify.annotations.Nullable;

/**
 * The provider of JCache 1.1 whose caches are regions of an MPREG node.
 *
 * <pre>{@code
 * CacheManager manager = Caching.getCachingProvider().getCacheManager();
 * Cache<String, Price> prices = manager.createCache("prices",
 *         new MutableConfiguration<String, Price>().setTypes(String.class, Price.class));
 * }</pre>
 *
 * <p>A manager's URI is {@code mpreg:local} for the node in this JVM, the URL of a node, or that of
 * a file with the manager's properties.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Failure.</b> A {@link CacheException} with {@code MPREG-2001} names a wrong setting.
 *
 * @since 0.3
 */
public final class MpregCachingProvider implements CachingProvider {
    private final Map<Scope, MpregCacheManager> managers = new ConcurrentHashMap<>();

    private record Scope(URI uri, ClassLoader loader) {}

    /** Creates a provider without managers. */
    public MpregCachingProvider() {}

    private Scope scope(@Nullable URI uri, @Nullable ClassLoader loader) {
        return new Scope(
                uri == null ? getDefaultURI() : uri,
                loader == null ? getDefaultClassLoader() : loader);
    }

    @Override
    public synchronized CacheManager getCacheManager(
            @Nullable URI uri, @Nullable ClassLoader loader, @Nullable Properties properties) {
        Scope scope = scope(uri, loader);
        Properties given = properties == null ? getDefaultProperties() : properties;
        MpregCacheManager open = managers.get(scope);
        if (open != null && !open.isClosed()) {
            CacheErrors.run(() -> open.checkSame(given));
            return open;
        }
        MpregCacheManager made =
                CacheErrors.call(() -> new MpregCacheManager(this, scope.uri, scope.loader, given));
        managers.put(scope, made);
        return made;
    }

    @Override
    public CacheManager getCacheManager(@Nullable URI uri, @Nullable ClassLoader loader) {
        return getCacheManager(uri, loader, null);
    }

    @Override
    public CacheManager getCacheManager() {
        return getCacheManager(null, null, null);
    }

    /** Returns the thread's class loader, which has the application's classes in a server. */
    @Override
    public ClassLoader getDefaultClassLoader() {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        return context != null ? context : MpregCachingProvider.class.getClassLoader();
    }

    @Override
    public URI getDefaultURI() {
        return ManagerUri.LOCAL;
    }

    @Override
    public Properties getDefaultProperties() {
        return new Properties();
    }

    void forget(MpregCacheManager manager) {
        managers.remove(new Scope(manager.getURI(), manager.getClassLoader()), manager);
    }

    private void closeIf(Predicate<Scope> chosen) {
        Map.copyOf(managers)
                .forEach(
                        (scope, manager) -> {
                            if (chosen.test(scope)) {
                                manager.close();
                            }
                        });
    }

    @Override
    public void close() {
        closeIf(scope -> true);
    }

    @Override
    public void close(@Nullable ClassLoader loader) {
        ClassLoader chosen = scope(null, loader).loader;
        closeIf(scope -> scope.loader.equals(chosen));
    }

    @Override
    public void close(@Nullable URI uri, @Nullable ClassLoader loader) {
        closeIf(scope(uri, loader)::equals);
    }

    /** Returns false: the only optional feature is to store by reference. */
    @Override
    public boolean isSupported(OptionalFeature feature) {
        return false;
    }
}
