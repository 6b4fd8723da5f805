package io.mpreg.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.MpregClient;
import io.mpreg.api.spi.BridgePublication;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.Caching;
import javax.cache.configuration.MutableCacheEntryListenerConfiguration;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.event.CacheEntryCreatedListener;
import javax.cache.spi.CachingProvider;
import org.junit.jupiter.api.Test;

/** An application with its own copy of the provider and the API, as a WAR has. */
class BundledProviderTest extends OneNodeCase {

    /** The application; it is loaded with the copies. */
    public static final class Shop implements Runnable {
        record Article(String name) implements Serializable {}

        @Override
        public void run() {
            try (CacheManager manager = Caching.getCachingProvider().getCacheManager()) {
                Cache<Object, Object> cache =
                        manager.createCache(
                                "bundled", new MutableConfiguration<>().setStatisticsEnabled(true));
                CacheEntryCreatedListener<Object, Object> listener = events -> {};
                cache.registerCacheEntryListener(
                        new MutableCacheEntryListenerConfiguration<>(
                                () -> listener, null, false, true));
                cache.put(new Article("key"), new Article("apple"));
                cache.put("seen", ((Article) cache.get(new Article("key"))).name());
            }
        }
    }

    private static WeakReference<ClassLoader> deployAndStop() throws Exception {
        List<URL> path = new ArrayList<>();
        for (Class<?> part :
                List.of(Shop.class, MpregCachingProvider.class, MpregClient.class, Cache.class)) {
            path.add(part.getProtectionDomain().getCodeSource().getLocation());
        }
        String services = "META-INF/services/" + CachingProvider.class.getName();
        path.add(
                new URL(
                        Shop.class
                                .getClassLoader()
                                .getResource(services)
                                .toString()
                                .replace(services, "")));
        try (URLClassLoader war =
                new URLClassLoader(
                        path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Runnable shop =
                    (Runnable) war.loadClass(Shop.class.getName()).getConstructor().newInstance();
            Thread thread = RealNode.daemon(shop);
            thread.setContextClassLoader(war);
            thread.start();
            thread.join();
            return new WeakReference<>(war);
        }
    }

    @Test
    void itReachesTheNodeByTheBridgeAndIsUnloadedOnceItsManagerHasClosed() throws Exception {
        BridgePublication bridge = node.bridge();
        try (bridge) {
            WeakReference<ClassLoader> war = deployAndStop();

            assertThat(fresh("bundled").get("seen")).isEqualTo("apple");
            // The JDK holds the last record whose equals was linked, so the next deployment has to
            // come.
            var unused = deployAndStop();
            await().atMost(Duration.ofMinutes(1))
                    .until(
                            () -> {
                                // Only a shortage clears the soft references of serialization.
                                assertThatThrownBy(
                                                () ->
                                                        Arrays.fill(
                                                                new long[Integer.MAX_VALUE - 8], 0))
                                        .isInstanceOf(OutOfMemoryError.class);
                                // The JDK drops a cleared entry only when it next fills one.
                                assertThat(ObjectStreamClass.lookup(Shop.Article.class))
                                        .isNotNull();
                                return war.get() == null;
                            });
        }
    }
}
